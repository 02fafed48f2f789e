#!/bin/sh
docker compose down
docker volume ls -q
docker volume rm "$CACHE_VOLUME"
docker compose up -d
