services:
  app:
    image: acme/app:1
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:9099
