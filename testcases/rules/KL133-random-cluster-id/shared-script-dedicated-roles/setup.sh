#!/bin/sh
CLUSTER_ID=$(kafka-storage.sh random-uuid)
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
