on: push
jobs:
  t:
    runs-on: ubuntu-latest
    steps:
    - run: docker run -d --name kafka1 --network k -p 9092:9092 -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka1:9092 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka1:9093 apache/kafka:3.9.1
    - run: make test
    - run: docker rm -f kafka1
    - run: docker run -d --name kafka2 --network k -p 9092:9092 -e KAFKA_NODE_ID=2 -e KAFKA_PROCESS_ROLES=broker,controller -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka2:9092 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -e KAFKA_CONTROLLER_QUORUM_VOTERS=2@kafka2:9093 apache/kafka:3.9.1
