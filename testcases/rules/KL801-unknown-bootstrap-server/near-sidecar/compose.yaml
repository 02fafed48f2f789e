services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
  tunnel:
    image: alpine/socat
    network_mode: "service:ui"
    command: tcp-listen:9092,fork tcp:kafka:9092
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: localhost:9092
