#!/bin/sh
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list
