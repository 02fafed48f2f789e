#!/bin/sh
docker compose down
docker compose up -d
docker volume prune -af
