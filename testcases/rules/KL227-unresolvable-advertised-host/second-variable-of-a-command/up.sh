#!/bin/sh
docker compose up -d
SOURCE_KAFKA_BROKERS=prod.example.com:9092 KAFKA_BROKERS=localhost:9092 python copy.py
