#!/bin/sh
wget https://archive.apache.org/dist/kafka/4.0.0/kafka_2.13-4.0.0.tgz
tar xf kafka_2.13-4.0.0.tgz
cd kafka_2.13-4.0.0
[ -d /tmp/kraft-combined-logs ] || bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qk -c config/kraft/server.properties
bin/kafka-server-start.sh config/kraft/server.properties
