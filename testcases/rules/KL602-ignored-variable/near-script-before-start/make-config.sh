#!/bin/sh
env | sed -n 's/^KAFKA_//p' | awk -F= '{ k = tolower($1); gsub("_", ".", k); print k "=" $2 }' > /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t "$CLUSTER_ID" -c /tmp/server.properties
