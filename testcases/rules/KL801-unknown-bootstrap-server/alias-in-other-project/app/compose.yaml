services:
  app:
    image: shop/app
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka.internal:9092
