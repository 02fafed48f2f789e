services:
  kafka:
    image: shop/kafka:3.9.1
    environment:
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
