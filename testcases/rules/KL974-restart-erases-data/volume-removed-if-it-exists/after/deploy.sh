#!/bin/sh
docker compose down
if docker volume inspect shop_data >/dev/null 2>&1; then
  docker volume rm shop_data
fi
docker compose up -d
