#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /opt/kafka/config/kraft/server.properties
sed -i 's|^listeners=.*|listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093|' /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
