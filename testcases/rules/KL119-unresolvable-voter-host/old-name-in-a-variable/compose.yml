services:
  bus:
    image: apache/kafka:4.1.1
    networks: [backend]
    ports: ["19092:19092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,HOST://:19092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:9092,HOST://broker:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    networks: [backend]
    environment:
      KAFKA_CLUSTERS_0_NAME: bus
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: ${BROKERS}
networks:
  backend:
    external: true
