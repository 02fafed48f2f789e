#!/bin/sh
docker compose down
docker run --rm -v shop_data:/disk alpine:3.22 sh -c 'rm -rf /disk/*'
docker compose up -d
