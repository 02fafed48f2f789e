#!/bin/sh
set -e
curl -fsSLO https://downloads.apache.org/kafka/4.1.0/kafka_2.13-4.1.0.tgz
tar xzf kafka_2.13-4.1.0.tgz -C /opt
/opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh -daemon server.properties
