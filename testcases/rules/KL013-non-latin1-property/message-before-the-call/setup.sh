#!/bin/bash
configure() {
  cat > /etc/kafka/server.properties <<EOF
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@oak1:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://$1:9092
log.dirs=/srv/kafka
offsets.topic.replication.factor=1
EOF
}
echo "→ configuring"
configure oak1
kafka-server-start.sh /etc/kafka/server.properties
