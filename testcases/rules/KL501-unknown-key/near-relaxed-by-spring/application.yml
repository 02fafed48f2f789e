spring:
  application.name: shop
  kafka:
    bootstrapServers: kafka:9092
    consumer:
      group-id: shop
