#!/bin/sh
cat > /tmp/server.properties <<E
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
log.dirs=/var/lib/kafka
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
num.partitions=x
E
bin/kafka-storage.sh format -t $(bin/kafka-storage.sh random-uuid) -c /tmp/server.properties
sudo cp /tmp/server.properties /etc/kafka/server.properties
sudo systemctl start kafka
