#!/bin/sh
export KAFKA_BROKERS=localhost:9092
docker compose up -d
KAFKA_BROKERS=localhost:9094 pytest
