#!/bin/sh
kafka-topics.sh --bootstrap-server kafka-a:9092 --create --topic orders --partitions 3 --replication-factor 1
