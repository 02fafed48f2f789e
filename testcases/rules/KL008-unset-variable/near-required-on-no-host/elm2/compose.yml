services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092", "9093:9093"]
    volumes: ["/srv/kafka:/var/lib/kafka/data"]
    environment:
      CLUSTER_ID: ${CLUSTER_ID:?}
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm1.lan:9093,2@elm2.lan:9093,3@elm3.lan:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://elm2.lan:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
