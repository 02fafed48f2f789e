#!/bin/bash
set -e
if [ "${1:-dev}" = prod ]; then
 kafka-topics --bootstrap-server "$BOOTSTRAP" --create --topic a --replication-factor 3 --config min.insync.replicas=2
else
 docker compose exec kafka kafka-topics --bootstrap-server localhost:9092 --create --topic a --replication-factor 1
fi
