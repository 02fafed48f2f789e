#!/bin/sh
kafka-configs.sh --bootstrap-server kafka1:9092 --alter --entity-type brokers --entity-default \
  --add-config log.retention.ms=86400000
