#!/bin/bash
curl -O https://archive.apache.org/dist/kafka/3.9.0/kafka_2.13-3.9.0.tgz
tar xzf kafka_2.13-3.9.0.tgz
cd kafka_2.13-3.9.0
F=config/kraft/server.properties
mkdir -p /data/kafka
ln -s /data/kafka /tmp/kraft-combined-logs
bin/kafka-storage.sh format -t $(bin/kafka-storage.sh random-uuid) -c $F
sed -i 's|^log.dirs=.*|log.dirs=/data/kafka|' $F
bin/kafka-server-start.sh $F
