services:
  mq:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
    volumes:
      - ./mq.properties:/opt/bitnami/kafka/config/server.properties:ro
