#!/bin/sh
export KAFKA_GC_LOG_OPTS="-XX:+PrintGCDateStamps"
exec /opt/kafka_2.13-3.7.1/bin/kafka-server-start.sh server.properties
