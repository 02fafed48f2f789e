#!/bin/sh
apt-get purge -y openjdk-11-jre-headless
apt-get install -y default-jre-headless
/opt/kafka_2.13-4.0.0/bin/kafka-server-start.sh /etc/kafka/server.properties
