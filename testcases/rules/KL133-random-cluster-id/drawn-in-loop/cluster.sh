#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
for i in 1 2 3; do
cat > server$i.properties <<EOF
process.roles=broker,controller
node.id=$i
controller.quorum.voters=1@localhost:19091,2@localhost:19092,3@localhost:19093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:909$i,CONTROLLER://:1909$i
advertised.listeners=PLAINTEXT://localhost:909$i
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
log.dirs=/data/kafka$i
offsets.topic.replication.factor=3
transaction.state.log.replication.factor=3
transaction.state.log.min.isr=2
EOF
/opt/kafka/bin/kafka-storage.sh format -g -t $(/opt/kafka/bin/kafka-storage.sh random-uuid) -c server$i.properties
/opt/kafka/bin/kafka-server-start.sh -daemon server$i.properties
done
