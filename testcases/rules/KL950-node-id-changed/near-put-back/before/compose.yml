name: shop
x-env: &env
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LOG_DIRS: /var/lib/kafka/data
services:
  k1:
    image: apache/kafka:4.1.1
    environment:
      <<: *env
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://k1:9092,CONTROLLER://k1:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k1:9092
    volumes:
      - ./disks/k1:/var/lib/kafka/data
  k2:
    image: apache/kafka:4.1.1
    environment:
      <<: *env
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: PLAINTEXT://k2:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k2:9092
    volumes:
      - ./disks/k2:/var/lib/kafka/data
  k3:
    image: apache/kafka:4.1.1
    environment:
      <<: *env
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 7
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: PLAINTEXT://k3:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k3:9092
    volumes:
      - ./disks/k3:/var/lib/kafka/data
