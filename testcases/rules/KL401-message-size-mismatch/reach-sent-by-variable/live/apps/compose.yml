services:
  billing:
    build: ../../billing
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: queue.example.net:9092
