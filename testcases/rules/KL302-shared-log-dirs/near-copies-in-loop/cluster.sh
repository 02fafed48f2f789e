#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
for i in 1 2 3; do
cp /opt/kafka/config/kraft/server.properties server$i.properties
sed -i "s|^node.id=.*|node.id=$i|" server$i.properties
sed -i "s|^controller.quorum.voters=.*|controller.quorum.voters=1@localhost:19091,2@localhost:19092,3@localhost:19093|" server$i.properties
sed -i "s|^listeners=.*|listeners=PLAINTEXT://:909$i,CONTROLLER://:1909$i|" server$i.properties
sed -i "s|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://localhost:909$i|" server$i.properties
sed -i "s|^log.dirs=.*|log.dirs=/data/kafka$i|" server$i.properties
sed -i "s|^offsets.topic.replication.factor=.*|offsets.topic.replication.factor=3|" server$i.properties
sed -i "s|^transaction.state.log.replication.factor=.*|transaction.state.log.replication.factor=3|" server$i.properties
sed -i "s|^transaction.state.log.min.isr=.*|transaction.state.log.min.isr=2|" server$i.properties
/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c server$i.properties
/opt/kafka/bin/kafka-server-start.sh -daemon server$i.properties
done
