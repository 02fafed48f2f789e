#!/bin/bash
cat > /etc/kafka/server.properties <<EOF
process.roles=broker,controller
node.id=$1
controller.quorum.voters=1@k1.example.net:9093,2@k2.example.net:9093,3@k3.example.net:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://k$1.example.net:9092
log.dirs=/var/lib/kafka
EOF
kafka-storage.sh format -t "$(kafka-storage.sh random-uuid)" -c /etc/kafka/server.properties
