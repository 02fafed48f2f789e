spring:
  kafka:
    bootstrap-servers: kafka.shop.example:9092
    properties:
      basic:
        auth:
          credentials:
            source: USER_INFO
      schema:
        registry:
          url: https://r.example
