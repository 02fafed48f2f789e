#!/bin/sh
docker compose up -d
inside() { docker compose exec -T bus "$@"; }
inside /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --list
