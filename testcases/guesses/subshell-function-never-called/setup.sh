#!/bin/bash
show_topics() (
  cd /opt/kafka
  bin/kafka-topics.sh --zookeeper zoo:2181 --list
)

/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list
