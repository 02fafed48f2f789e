services:
  kafka:
    build: .
    volumes: ["./server.properties:/config/server.properties"]
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    environment:
      KAFKA_CLUSTERS_0_NAME: x
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:9092
