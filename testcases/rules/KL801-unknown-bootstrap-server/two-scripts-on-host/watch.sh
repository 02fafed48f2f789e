#!/bin/sh
docker compose up -d
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --list
kafka-topics.sh --bootstrap-server localhost:9092 --describe
