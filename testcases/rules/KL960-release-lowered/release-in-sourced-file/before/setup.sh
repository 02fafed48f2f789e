#!/bin/sh
. ./site.env
tar -xf "/tmp/kafka_2.13-$KAFKA_VERSION.tar"
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
