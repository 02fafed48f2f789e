#!/bin/sh
apt-get remove -y nano && apt-get install -y openjdk-11-jdk
wget https://archive.apache.org/dist/kafka/4.0.0/kafka_2.13-4.0.0.tgz
bin/kafka-server-start.sh config/server.properties
