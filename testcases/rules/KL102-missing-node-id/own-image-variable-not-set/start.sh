#!/bin/sh
sed "s/%ID%/$ID/" /etc/kafka/broker.properties > /tmp/broker.properties
exec /opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh /tmp/broker.properties
