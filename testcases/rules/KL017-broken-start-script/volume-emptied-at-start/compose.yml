services:
  oak1:
    image: confluentinc/cp-kafka:7.8.0
    environment:
      CLUSTER_ID: vvTwxwxrQIyWrI4zVGbz4Q
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak1:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    command: bash -c "rm -rf /var/lib/kafka/data/*; exec /etc/confluent/docker/run"
    volumes:
      - data:/var/lib/kafka/data
volumes:
  data:
