services:
  kafka:
    image: apache/kafka:4.1.1
    hostname: oak1.example.org
    ports: ["10.7.0.1:9092:9092"]
    networks: [bus]
    environment:
      CLUSTER_ID: Zm9yZXN0LW9mLW5vZGVzMQ
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1.example.org:9093,2@oak2.example.org:9093,3@oak3.example.org:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak1.example.org:9092
networks:
  bus:
    name: bus
