services:
  kafka-ui:
    image: provectuslabs/kafka-ui:v0.7.2
    network_mode: host
    environment:
      KAFKA_CLUSTERS_0_NAME: local
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: localhost:9092
