#!/bin/sh
docker compose down
docker volume ls -q | grep shop | xargs docker volume rm
docker compose up -d
