spring:
  kafka:
    bootstrap-servers: kafka.example.net:9092
    consumer:
      group-id: shop
      properties:
        enable-auto-commit: false
