#!/bin/bash
(
  sleep 20
  env JMX_PORT= /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders
) &
exec /etc/kafka/docker/run
