#!/bin/sh
docker compose exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --list
