#!/bin/sh
docker compose exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders
