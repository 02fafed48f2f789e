services:
  billing:
    build: ../../billing
    environment:
      KAFKA_BROKERS: queue.example.net:9092
