services:
  log:
    image: bitnamilegacy/kafka:3.9.0
    volumes: ["/data/log:/bitnami/kafka/config"]
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker,controller
