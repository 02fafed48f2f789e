#!/bin/bash
copies=1
for name in orders bids; do
  kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "$name" --partitions 3 --replication-factor $copies
done
