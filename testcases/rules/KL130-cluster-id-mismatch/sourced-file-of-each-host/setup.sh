#!/bin/sh
. /etc/kafka/site.env
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
