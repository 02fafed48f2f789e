#!/bin/sh
set -a
# shellcheck disable=SC1091
. /etc/oak.vars
docker compose up -d
