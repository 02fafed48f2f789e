#!/bin/sh
cat > /tmp/node.properties <<EOF
process.roles=broker,controller
node.id=${NUMBER}
controller.quorum.voters=1@log1:9093,2@log2:9093,3@log3:9093
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://log${NUMBER}:9092
controller.listener.names=CONTROLLER
log.dirs=/var/lib/kafka/data
EOF
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /tmp/node.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/node.properties
