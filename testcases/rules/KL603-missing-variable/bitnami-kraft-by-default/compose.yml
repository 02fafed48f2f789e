services:
  bus:
    image: bitnamilegacy/kafka:3.5.0
    environment:
      ALLOW_PLAINTEXT_LISTENER: "yes"
      KAFKA_CFG_ZOOKEEPER_CONNECT: "keeper.example.org:2181"
      KAFKA_CFG_LISTENERS: "PLAINTEXT://:9092"
