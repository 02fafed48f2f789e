services:
  kafka:
    image: quay.io/acme/kafka-native:1.2.0-kafka-3.7.0
    ports: ["9095:9092"]
    environment:
      SERVER_HOST: kafka
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9095
