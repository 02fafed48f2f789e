#!/bin/sh
set -e
set -a
. ./site.vars
set +a
docker compose -f compose.yml up -d
