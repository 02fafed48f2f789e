#!/bin/bash
REPLICAS=3
REPLICAS=$[REPLICAS - 2]
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders --replication-factor "$REPLICAS"
