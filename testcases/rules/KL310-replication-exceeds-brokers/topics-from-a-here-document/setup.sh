#!/bin/bash
while read -r topic replicas; do
  /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "$topic" --replication-factor "$replicas"
done <<EOF
orders 1
payments 3
EOF
