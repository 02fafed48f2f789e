#!/bin/sh
cd "$(dirname "$0")"
docker compose -f kafka/compose.yml --env-file dev.env up -d
