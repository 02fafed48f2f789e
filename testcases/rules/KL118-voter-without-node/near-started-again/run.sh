#!/bin/bash
docker network create k
start() {
 local i=$1
 docker run -d --network k --name kafka$i -e CLUSTER_ID=MkU3OEVBNTcwNTJENDM2Qk  -e KAFKA_NODE_ID=$i -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka$i:9092 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093  apache/kafka:3.9.0
}
for n in 1 2 3; do start $n; done
docker rm -f kafka2
sleep 10
start 2
