#!/bin/sh
. ./common.sh
for n in 1 2 3 4 5 6; do
  ssh "elm$n.lan" kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
done
