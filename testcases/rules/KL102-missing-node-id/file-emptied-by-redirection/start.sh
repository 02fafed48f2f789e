#!/bin/bash
cp /opt/kafka/config/server.properties /tmp/server.properties
> /tmp/server.properties
cat >> /tmp/server.properties <<EOF
process.roles=broker,controller
controller.quorum.voters=1@kafka:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka:9092
log.dirs=/var/lib/kafka/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
EOF
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
