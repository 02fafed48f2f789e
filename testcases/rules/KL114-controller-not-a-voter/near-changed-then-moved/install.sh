#!/bin/bash
set -e
wget -q https://archive.apache.org/dist/kafka/3.9.0/kafka_2.13-3.9.0.tgz
tar -xzf kafka_2.13-3.9.0.tgz
sed -i 's|^log.dirs=.*|log.dirs=/var/lib/kafka|' kafka_2.13-3.9.0/config/kraft/server.properties
sed -i 's/^node.id=.*/node.id=2/' kafka_2.13-3.9.0/config/kraft/server.properties
mv kafka_2.13-3.9.0 /opt/kafka
sed -i 's/^controller.quorum.voters=.*/controller.quorum.voters=2@localhost:9093/' /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh -daemon /opt/kafka/config/kraft/server.properties
