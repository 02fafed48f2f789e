services:
  events:
    image: quay.io/debezium/kafka:3.2
    environment:
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
