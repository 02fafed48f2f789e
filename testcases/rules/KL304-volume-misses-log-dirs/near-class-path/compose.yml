services:
  mq1:
    image: apache/kafka:4.1.0
    volumes:
      - ./build:/kafka-tiers/core
      - ./s3:/kafka-tiers/s3
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: RAFT
      KAFKA_LISTENERS: PLAINTEXT://:9092,RAFT://:9093
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,RAFT:PLAINTEXT
      KAFKA_LOG_DIRS: /tmp/kafka-logs
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://mq1:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH: /kafka-tiers/core/*
