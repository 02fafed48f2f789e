#!/bin/sh
docker compose up -d
export KAFKA_BROKERS=localhost:9092
./mvnw verify
