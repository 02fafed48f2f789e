#!/bin/sh
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic clicks --config max.message.bytes=500000
