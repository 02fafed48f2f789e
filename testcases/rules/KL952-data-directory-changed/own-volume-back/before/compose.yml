name: shop
x-kafka: &kafka
  CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093,2@bus2:9093,3@bus3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LOG_DIRS: /var/lib/kafka/data
services:
  bus1:
    image: apache/kafka:4.1.0
    volumes: [first:/var/lib/kafka/data]
    environment:
      <<: *kafka
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: PLAINTEXT://bus1:9092,CONTROLLER://:9093
  bus2:
    image: apache/kafka:4.1.0
    volumes: [first:/var/lib/kafka/data]
    environment:
      <<: *kafka
      KAFKA_NODE_ID: 2
      KAFKA_LISTENERS: PLAINTEXT://bus2:9092,CONTROLLER://:9093
  bus3:
    image: apache/kafka:4.1.0
    volumes: [third:/var/lib/kafka/data]
    environment:
      <<: *kafka
      KAFKA_NODE_ID: 3
      KAFKA_LISTENERS: PLAINTEXT://bus3:9092,CONTROLLER://:9093
volumes:
  first:
  second:
  third:
