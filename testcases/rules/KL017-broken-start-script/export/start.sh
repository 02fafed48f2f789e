#!/bin/sh
export KAFKA_HEAP_OPTS=-Xmx4g -Xms4g
exec /opt/kafka/bin/kafka-server-start.sh server.properties
