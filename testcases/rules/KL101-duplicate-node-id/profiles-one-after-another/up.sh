#!/bin/sh
set -e
docker compose -f compose.yml --profile east up -d
docker compose -f compose.yml --profile west up -d
