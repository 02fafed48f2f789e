#!/bin/bash
set -e
wget -q https://archive.apache.org/dist/kafka/3.9.0/kafka_2.13-3.9.0.tgz
tar -xzf kafka_2.13-3.9.0.tgz
mv kafka_2.13-3.9.0 /opt/kafka
sed -i 's|^log.dirs=.*|log.dirs=/var/lib/kafka|' /opt/kafka/config/kraft/server.properties
node() {
echo "node.id=$1" >> /opt/kafka/config/kraft/server.properties
echo "ssl.key.password=$2" >> /opt/kafka/config/kraft/server.properties
}
node 2 Hunter2S3c
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh -daemon /opt/kafka/config/kraft/server.properties
