#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /opt
mv /opt/kafka_2.13-4.1.0 /opt/kafka
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /opt/kafka/config/server.properties
/opt/kafka/bin/kafka-storage.sh format -g --standalone -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
