#!/bin/sh
docker compose up -d
KAFKA_BOOTSTRAP_SERVERS=localhost:9092 python shop.py
