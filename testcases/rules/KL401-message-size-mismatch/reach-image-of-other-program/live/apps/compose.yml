services:
  mailer:
    image: registry.example.net/mailer:2
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: queue.example.net:9092
