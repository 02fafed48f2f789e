services:
  mq1:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
    volumes:
      - ./mq1.properties:/opt/bitnami/kafka/config/server.properties:ro
  mq2:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
    volumes:
      - ./mq2.properties:/opt/bitnami/kafka/config/server.properties:ro
  mq3:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_KRAFT_CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
    volumes:
      - ./mq3.properties:/opt/bitnami/kafka/config/server.properties:ro
