#!/bin/bash
set -e
wget -q https://archive.apache.org/dist/kafka/4.0.0/kafka_2.13-4.0.0.tgz
tar -xzf kafka_2.13-4.0.0.tgz
mv kafka_2.13-4.0.0 /opt/kafka
start() {
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/server.properties
/opt/kafka/bin/kafka-server-start.sh -daemon /opt/kafka/config/server.properties
}
configure() {
sed -i 's|^log.dirs=.*|log.dirs=/var/lib/kafka|' /opt/kafka/config/server.properties
echo controller.quorum.voters=1@localhost:9093 >> /opt/kafka/config/server.properties
}
case $1 in start) start;; configure) configure;; esac
