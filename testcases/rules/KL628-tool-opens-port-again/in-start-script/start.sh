#!/bin/bash
(
  sleep 20
  /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders
) &
exec /etc/kafka/docker/run
