#!/bin/bash
start() {
 docker run -d --name kafka  -e KAFKA_NODE_ID=2 -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093  apache/kafka:$V
}
case $1 in start) start;; restart) docker rm -f kafka; start;; esac
