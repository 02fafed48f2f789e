#!/bin/sh
set -e
docker compose --profile east up -d
docker compose stop elm
docker compose --profile west up -d
