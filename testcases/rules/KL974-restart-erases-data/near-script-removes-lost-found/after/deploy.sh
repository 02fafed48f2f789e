#!/bin/sh
docker compose down
rm -rf /var/lib/docker/volumes/shop_data/_data/lost+found
docker compose up -d
