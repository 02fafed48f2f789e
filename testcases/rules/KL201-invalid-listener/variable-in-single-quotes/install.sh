#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
HOST_IP=10.0.0.5
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /opt/kafka/config/kraft/server.properties
sed -i 's|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://$HOST_IP:9092|' /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
