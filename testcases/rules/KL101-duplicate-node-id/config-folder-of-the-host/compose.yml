x-settings: &settings
  KAFKA_KRAFT_CLUSTER_ID: Zr5dQ1wPSx6kJm2VtB8nLg
  KAFKA_CFG_PROCESS_ROLES: broker,controller
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@log1:9093,2@log2:9093,3@log3:9093
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093

services:
  log1:
    image: bitnamilegacy/kafka:3.9.0
    volumes: ["/data/log1:/bitnami/kafka/config"]
    environment:
      <<: *settings
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://log1:9092
  log2:
    image: bitnamilegacy/kafka:3.9.0
    volumes: ["/data/log2:/bitnami/kafka/config"]
    environment:
      <<: *settings
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://log2:9092
  log3:
    image: bitnamilegacy/kafka:3.9.0
    volumes: ["/data/log3:/bitnami/kafka/config"]
    environment:
      <<: *settings
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://log3:9092
