#!/bin/sh
kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic photos --config max.message.bytes=8000000
kafka-configs.sh --bootstrap-server kafka1:9092 --alter --topic photos --add-config max.message.bytes=2000000
