services:
  mq:
    image: apache/kafka:4.1.0
    ports: ["9092:9092", "9093:9093"]
    volumes: ["store:/var/lib/kafka/data"]
    environment:
      CLUSTER_ID: ${QUORUM_ID}
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.4.0.1:9093,2@10.4.0.2:9093,3@10.4.0.3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.4.0.2:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
volumes:
  store:
