services:
  mq:
    image: bitnamilegacy/kafka:3.4.0
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      ALLOW_PLAINTEXT_LISTENER: "yes"
    volumes:
      - ./mq.properties:/opt/bitnami/kafka/config/server.properties:ro
