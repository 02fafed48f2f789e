#!/bin/bash
for topic in orders payments; do
    kafka-topics.sh --bootstrap-server kafka:9092 --create --topic $topic
done
