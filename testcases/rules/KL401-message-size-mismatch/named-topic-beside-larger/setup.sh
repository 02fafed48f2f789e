#!/bin/sh
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic videos --config max.message.bytes=8000000
