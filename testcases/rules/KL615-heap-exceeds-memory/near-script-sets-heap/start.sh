#!/bin/bash
export KAFKA_HEAP_OPTS=-Xmx512m
/opt/kafka/bin/kafka-storage.sh format -g -t q7RtWm2xSYuJ9dKcPz4aLg -c /opt/kafka/config/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
