#!/bin/sh
/opt/kafka_2.13-4.0.0/bin/kafka-console-producer.sh --broker-list kafka1:9092 --topic orders
