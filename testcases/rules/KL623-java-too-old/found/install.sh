#!/bin/sh
apt-get install -y openjdk-11-jre-headless
curl -O https://archive.apache.org/dist/kafka/4.0.0/kafka_2.13-4.0.0.tgz
tar xzf kafka_2.13-4.0.0.tgz -C /opt
/opt/kafka_2.13-4.0.0/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
/opt/kafka_2.13-4.0.0/bin/kafka-server-start.sh server.properties
