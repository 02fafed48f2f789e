services:
  m1:
    image: confluentinc/cp-kafka:7.6.1
    volumes: ["./disks/m1:/var/lib/kafka/data"]
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@m1:9093,2@m2:9093,3@m3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://m1:9092
  m2:
    image: confluentinc/cp-kafka:7.6.1
    volumes: ["./disks/m2:/var/lib/kafka/data"]
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@m1:9093,2@m2:9093,3@m3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://m2:9092
  m3:
    image: confluentinc/cp-kafka:7.6.1
    volumes: ["./disks/m3:/var/lib/kafka/data"]
    environment:
      CLUSTER_ID: Tq8vB1mXR3a5sYc0WzJduQ
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@m1:9093,2@m2:9093,3@m3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://m3:9092
