services:
  kafka:
    image: bitnamilegacy/kafka:3.9.0
    environment:
      KAFKA_CFG_NUM_PARTITIONS: 6
      KAFKA_CFG_NODE_ID: 2
    volumes:
      - ./server.properties:/bitnami/kafka/config/server.properties
