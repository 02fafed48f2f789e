services:
  queue:
    image: shop/queue:${TAG}
    build:
      context: .
      dockerfile: kafka/Dockerfile
      args: {VERSION: 4.0.0}
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://queue:9092
