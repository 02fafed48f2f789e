services:
  kafka:
    image: apache/kafka:3.9.1
    ports:
      - "9092:9092"
      - "9093:9093"
    environment:
      CLUSTER_ID: Jd0vNqk3SnqX2pWc8yTzRg
      KAFKA_NODE_ID: ${NODE_ID}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: ${VOTERS}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${ADDRESS}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes:
      - data:/var/lib/kafka/data

volumes:
  data:
