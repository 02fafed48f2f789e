services:
  keeper:
    image: quay.io/debezium/zookeeper:3.0
  events:
    image: quay.io/debezium/kafka:3.0
    environment:
      ZOOKEEPER_CONNECT: keeper:2181
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
