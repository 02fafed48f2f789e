#!/bin/sh
PROJECT=$(docker compose config --format json | jq -r .name)
docker compose down
docker volume rm "${PROJECT}_data"
docker compose up -d
