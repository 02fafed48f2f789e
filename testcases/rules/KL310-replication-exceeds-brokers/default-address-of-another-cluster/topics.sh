#!/bin/sh
kafka-topics.sh --bootstrap-server "${BROKERS:-b1.prod.example.net:9092}" --create --topic orders --replication-factor 5
