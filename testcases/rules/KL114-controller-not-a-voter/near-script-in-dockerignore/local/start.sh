#!/bin/bash
export KAFKA_NODE_ID=2
exec /etc/kafka/docker/run
