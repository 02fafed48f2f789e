#!/bin/bash
cp /base.properties /tmp/server.properties
LOG=$(mktemp)
echo "Starting Kafka" >> "$LOG"
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
