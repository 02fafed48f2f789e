x-producer: &producer
  SPRING_KAFKA_PRODUCER_PROPERTIES_MAX_REQUEST_SIZE: 2097152
  SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:9092
services:
  kafka:
    image: apache/kafka:3.9.1
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  orders:
    image: example/orders:1
    environment: *producer
  billing:
    image: example/billing:1
    environment: *producer
