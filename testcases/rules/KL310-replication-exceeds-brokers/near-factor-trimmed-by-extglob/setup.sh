#!/bin/bash
shopt -s extglob
LAYOUT=3x1
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders --partitions 3 --replication-factor "${LAYOUT##+([0-9])x}"
