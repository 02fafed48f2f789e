#!/bin/sh
KAFKA_VERSION=4.3.1
curl -fsSLO "https://dlcdn.apache.org/kafka/$KAFKA_VERSION/kafka_2.13-$KAFKA_VERSION.tgz"
