services:
  bus:
    image: apache/kafka:3.9.1
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: "7"
      KAFKA_PROCESS_ROLES: "broker,controller"
      KAFKA_LISTENERS: "PLAINTEXT://:9292,HOST://:9092,CONTROLLER://:9193"
      KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://bus:9292,HOST://localhost:9092"
      KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER"
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"
      KAFKA_CONTROLLER_QUORUM_VOTERS: "7@localhost:9193"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
  api:
    build: {context: ., dockerfile: api/Dockerfile}
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: bus:9292
  web:
    build: {context: ., dockerfile: web/Dockerfile}
