#!/bin/sh
kafka-configs.sh --bootstrap-server kafka1:9092 --alter --entity-type brokers --entity-default --add-config message.max.bytes=2000000
