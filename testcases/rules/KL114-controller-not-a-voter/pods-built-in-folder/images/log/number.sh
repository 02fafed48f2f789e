#!/bin/bash
export KAFKA_NODE_ID=${HOSTNAME#log-}
exec /etc/kafka/docker/run
