#!/bin/sh
# shellcheck disable=SC1091
. ./values.sh
docker compose -f compose.yml -f more/compose.yml up -d ash
