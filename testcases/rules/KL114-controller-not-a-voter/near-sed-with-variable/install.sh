#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
KAFKA_HOME=/opt/kafka
CONF="${KAFKA_HOME}/config/kraft/server.properties"
sed -i "s|^node.id=.*|node.id=2|" "$CONF"
sed -i "s|^controller.quorum.voters=.*|controller.quorum.voters=2@localhost:9093|" "$CONF"
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" "$CONF"
$KAFKA_HOME/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c "$CONF"
$KAFKA_HOME/bin/kafka-server-start.sh "$CONF"
