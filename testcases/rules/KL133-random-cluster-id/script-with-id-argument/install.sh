#!/bin/bash
set -e
ID=$1
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
sed -i "s|^node.id=.*|node.id=$ID|" /opt/kafka/config/kraft/server.properties
sed -i "s|^controller.quorum.voters=.*|controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093|" /opt/kafka/config/kraft/server.properties
sed -i "s|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://kafka$ID:9092|" /opt/kafka/config/kraft/server.properties
sed -i "s|^offsets.topic.replication.factor=.*|offsets.topic.replication.factor=3|" /opt/kafka/config/kraft/server.properties
sed -i "s|^transaction.state.log.replication.factor=.*|transaction.state.log.replication.factor=3|" /opt/kafka/config/kraft/server.properties
sed -i "s|^transaction.state.log.min.isr=.*|transaction.state.log.min.isr=2|" /opt/kafka/config/kraft/server.properties
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t $(/opt/kafka/bin/kafka-storage.sh random-uuid) -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
