spring:
  application.name: shop
  kafka:
    bootstrap-server: kafka:9092
    consumer:
      group-id: shop
