#!/bin/sh
/opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-controller kafka:9093 describe --status
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders
