#!/bin/bash
source ./settings.sh
: "${HOURS:?}"
docker stack deploy -c compose.yml depot
