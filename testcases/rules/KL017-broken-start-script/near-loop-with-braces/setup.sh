#!/bin/bash
for ((i = 1; i <= 3; i++)); {
  /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "orders-$i"
}
