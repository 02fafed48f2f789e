#!/bin/bash
HOME_DIR=/srv/kafka
echo "Démarrage"
cat > server.properties <<EOF
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.dirs=$HOME_DIR/data
EOF
kafka-server-start.sh server.properties
