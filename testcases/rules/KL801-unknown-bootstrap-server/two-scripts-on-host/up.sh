#!/bin/sh
docker compose up -d
kafka-topics.sh --bootstrap-server localhost:9092 --list
