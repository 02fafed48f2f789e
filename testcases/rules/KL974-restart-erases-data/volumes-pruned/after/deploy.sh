#!/bin/sh
docker compose down
docker system prune --force --volumes
docker compose up -d
