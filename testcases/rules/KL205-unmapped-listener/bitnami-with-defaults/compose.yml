services:
  bus:
    image: bitnamilegacy/kafka:3.4.0
    environment:
      ALLOW_PLAINTEXT_LISTENER: "yes"
      KAFKA_CFG_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093,OFFICE://:6001"
