#!/bin/sh
KAFKA_VERSION=4.1.0
tar xzf "/tmp/kafka_2.13-$KAFKA_VERSION.tgz" -C /opt/kafka --strip-components=1
