#!/bin/sh
/opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders
