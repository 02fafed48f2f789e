#!/bin/sh
set -e
/opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER_ID" -c /server.properties || true
exec /opt/kafka/bin/kafka-server-start.sh /server.properties
