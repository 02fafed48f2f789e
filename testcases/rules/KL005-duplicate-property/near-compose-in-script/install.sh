#!/bin/sh
cat > compose.yaml <<'OUTER'
services:
  db:
    image: postgres
  kafka:
    image: apache/kafka:3.9.1
    command:
      - sh
      - -c
      - |
        cat > /tmp/server.properties <<INNER
        node.id=1
        process.roles=broker,controller
        controller.quorum.voters=1@kafka:9093
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        advertised.listeners=PLAINTEXT://kafka:9092
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        INNER
        /opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c /tmp/server.properties
        /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
OUTER
docker compose up -d
