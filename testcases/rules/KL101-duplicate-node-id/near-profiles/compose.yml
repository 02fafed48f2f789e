services:
  kafka-plain:
    image: apache/kafka:3.9.1
    profiles: [plain]
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-plain:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-plain:9092
  kafka-tuned:
    image: apache/kafka:3.9.1
    profiles: [tuned]
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-tuned:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-tuned:9092
