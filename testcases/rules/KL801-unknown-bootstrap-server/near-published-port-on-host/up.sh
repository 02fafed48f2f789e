#!/bin/sh
docker compose up -d
kafka-topics.sh --bootstrap-server localhost:29092 --list
