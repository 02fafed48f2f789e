#!/bin/sh
kafka-console-producer.sh --bootstrap-server kafka1:9092 --topic photos --producer.config producer.properties
