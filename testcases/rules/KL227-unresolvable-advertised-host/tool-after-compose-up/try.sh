#!/bin/sh
docker compose up -d --wait
kafka-topics.sh --bootstrap-server localhost:9092 --list
