#!/bin/sh
export KAFKA_BOOTSTRAP_SERVERS=localhost:9092
./mvnw -q package -DskipTests
docker compose up -d --build
