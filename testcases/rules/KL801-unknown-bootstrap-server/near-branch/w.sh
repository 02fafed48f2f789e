#!/bin/bash
if [ -f /.dockerenv ]; then
 kafka-topics --bootstrap-server kafka:29092 --list
else
 ./bin/kafka-topics --bootstrap-server localhost:9092 --list
fi
