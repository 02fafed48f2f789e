spring:
  kafka:
    consumer:
      bootstrap: bus.example.net:9092
      group-id: shop
