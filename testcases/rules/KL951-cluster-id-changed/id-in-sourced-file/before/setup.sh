#!/bin/sh
. "$(dirname "$0")/site.env"
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
