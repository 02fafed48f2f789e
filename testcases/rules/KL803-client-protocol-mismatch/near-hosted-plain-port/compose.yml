services:
  ui:
    image: ghcr.io/kafbat/kafka-ui:v1.2.0
    environment:
      KAFKA_CLUSTERS_0_NAME: hosted
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: b-1.shop.abc123.c2.kafka.eu-west-1.amazonaws.com:9092
