#!/bin/sh
docker compose down
rm -rf /var/lib/docker/volumes/shop_cache/_data/*
docker compose up -d
