#!/bin/sh
PROJECT=$(docker compose config --format json | jq -r .name)
docker compose down
docker compose up -d
