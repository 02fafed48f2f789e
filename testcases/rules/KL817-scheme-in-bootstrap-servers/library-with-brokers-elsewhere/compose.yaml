services:
  api:
    build: api
    environment:
      KAFKA_BROKERS: PLAINTEXT://bus.example.net:9092
