#!/bin/sh
. ./.env
docker compose exec kafka /opt/kafka/bin/kafka-configs.sh --bootstrap-server kafka:9092 --alter --topic orders --add-config "retention.ms=$((KAFKA_LOG_RETENTION_HOURS * 3600000))"
