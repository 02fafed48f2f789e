#!/bin/bash
time -p for topic in orders payments; do
  /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "$topic"
done
