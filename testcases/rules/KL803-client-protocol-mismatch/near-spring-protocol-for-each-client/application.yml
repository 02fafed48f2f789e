spring:
  kafka:
    bootstrap-servers: kafka:9094
    consumer:
      group-id: shop
      security.protocol: SSL
    producer:
      properties:
        security.protocol: SSL
