#!/bin/bash
SETTING=replicas=3
REPLICAS=$(cut -d= -f2 <<< "$SETTING")
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders --replication-factor "$REPLICAS"
