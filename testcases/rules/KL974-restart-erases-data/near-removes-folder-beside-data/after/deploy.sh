#!/bin/sh
docker compose down
rm -rf "${DATA_DIR:-/srv/kafka}.old"
docker compose up -d
