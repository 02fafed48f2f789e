#!/bin/bash
cat > /etc/kafka/server.properties <<EOF
process.roles=broker,controller
node.id=$1
controller.quorum.voters=1@k1.example.net:9093,2@k2.example.net:9093,3@k3.example.net:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://localhost:9092
log.dirs=/var/lib/kafka
EOF
kafka-storage.sh format -t q7RtWm2xSYuJ9dKcPz4aLg -c /etc/kafka/server.properties
