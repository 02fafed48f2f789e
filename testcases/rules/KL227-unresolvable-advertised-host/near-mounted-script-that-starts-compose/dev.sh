#!/bin/bash
if [ ! -f /.dockerenv ]; then
  docker compose up -d
  exec docker compose exec bus /dev.sh
fi
/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders
