#!/bin/sh
set -e
if [ ! -e /var/lib/kafka/data/bootstrap.checkpoint ]; then
    /opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER_ID" -c /server.properties
fi
exec /opt/kafka/bin/kafka-server-start.sh /server.properties
