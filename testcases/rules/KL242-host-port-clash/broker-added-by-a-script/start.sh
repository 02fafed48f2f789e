#!/bin/sh
# shellcheck disable=SC1091
. ./values.sh
docker compose up -d
