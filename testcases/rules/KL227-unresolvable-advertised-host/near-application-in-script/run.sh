#!/bin/sh
docker compose up -d
KAFKA_BOOTSTRAP_SERVERS=localhost:29092 python shop.py
