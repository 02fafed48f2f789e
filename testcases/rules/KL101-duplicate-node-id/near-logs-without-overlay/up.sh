#!/bin/sh
set -e
docker compose -f compose.yml -f ids.yml up -d
