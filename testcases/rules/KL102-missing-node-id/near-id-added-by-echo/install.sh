#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
cat > /opt/kafka/config/kraft/server.properties <<EOF
process.roles=broker,controller
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka:9092
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
log.dirs=/var/lib/kafka/data
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
EOF
echo "node.id=1" >> /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
