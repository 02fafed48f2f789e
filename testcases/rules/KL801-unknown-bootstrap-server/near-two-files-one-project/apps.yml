services:
  app:
    image: acme/app:1
    environment:
      KAFKA_BOOTSTRAP_SERVERS: broker:9092
