#!/bin/bash
dub template /etc/confluent/docker/kafka.properties.template /tmp/k.properties
kafka-storage format -g -t "$CLUSTER_ID" -c /tmp/k.properties
