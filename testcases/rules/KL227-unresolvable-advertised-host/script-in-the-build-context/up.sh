#!/bin/sh
docker compose up -d
kcat -b localhost:9092 -t orders -C -e
