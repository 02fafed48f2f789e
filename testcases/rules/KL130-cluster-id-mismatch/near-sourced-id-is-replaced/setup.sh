#!/bin/sh
. /etc/kafka/site.env
CLUSTER_ID=$(cat /run/secrets/id)
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
