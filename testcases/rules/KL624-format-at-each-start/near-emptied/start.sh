#!/bin/sh
set -e
rm -rf /var/lib/kafka/data/*
/opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER_ID" -c /server.properties
exec /opt/kafka/bin/kafka-server-start.sh /server.properties
