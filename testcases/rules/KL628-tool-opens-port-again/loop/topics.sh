#!/bin/sh
for topic in orders payments; do
  docker compose exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic "$topic" --replication-factor 1
done
