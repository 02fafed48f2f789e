spring:
  kafka:
    consumer:
      bootstrap-servers: kafka:9094
      group-id: shop
      properties:
        security.protocol: SSL
