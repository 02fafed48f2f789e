x-settings: &settings
  CLUSTER_ID: Zr5dQ1wPSx6kJm2VtB8nLg
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@log1:9093,2@log2:9093,3@log3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093

services:
  log1:
    image: apache/kafka:4.1.0
    env_file: .env
    ports: ["${KAFKA_PORTS}"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log1:9092
  log2:
    image: apache/kafka:4.1.0
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log2:9092
  log3:
    image: apache/kafka:4.1.0
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://log3:9092
