services:
  ui:
    image: ghcr.io/kafbat/kafka-ui:v1.2.0
    environment:
      KAFKA_CLUSTERS_0_NAME: hosted
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: ec2-203-0-113-7.eu-west-1.compute.amazonaws.com:9094
