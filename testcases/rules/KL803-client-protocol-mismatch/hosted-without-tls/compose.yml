services:
  ui:
    image: ghcr.io/kafbat/kafka-ui:v1.2.0
    environment:
      KAFKA_CLUSTERS_0_NAME: hosted
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: pkc-00000.eu-west-1.aws.confluent.cloud:9092
