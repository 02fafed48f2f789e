#!/bin/bash
read -r HOST _ <<< "$(hostname -I)"
echo "Installing Kafka on $HOST"
cat > /opt/kafka/config/server.properties <<EOF
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@kafka:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka:9092
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.dirs=/var/lib/kafka/data
num.partitions=three
EOF
