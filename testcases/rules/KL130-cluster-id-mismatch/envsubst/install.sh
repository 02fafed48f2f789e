#!/bin/sh
set -a
. ./common.env
. "./nodes/$1.env"
envsubst <server.properties.template >/etc/kafka/server.properties
kafka-storage.sh format -g -t "$CLUSTER_ID" -c /etc/kafka/server.properties
