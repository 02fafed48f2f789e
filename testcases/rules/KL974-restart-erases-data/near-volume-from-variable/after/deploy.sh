#!/bin/sh
docker compose down
docker volume rm "$CACHE_VOLUME"
docker compose up -d
