#!/bin/sh
if [ -n "$(docker compose ps -q)" ]; then
  docker compose down -v
  exit 0
fi
docker compose up -d
