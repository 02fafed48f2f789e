#!/bin/sh
cat > /etc/kafka/server.properties <<'EOF'
process.roles=broker,controller
node.id =1
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://localhost:9092
log.dirs=/var/lib/kafka/data
offsets.topic.replication.factor=1
EOF
