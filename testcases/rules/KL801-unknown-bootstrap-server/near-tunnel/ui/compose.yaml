services:
  kafka-ui:
    image: provectuslabs/kafka-ui:v0.7.2
    ports: ["8080:8080"]
    environment:
      KAFKA_CLUSTERS_0_NAME: local
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: localhost:9092
  tunnel:
    image: alpine/socat
    network_mode: service:kafka-ui
    command: TCP-LISTEN:9092,fork TCP:kafka.example.net:9092
