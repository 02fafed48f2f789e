spring:
  kafka:
    bootstrap-servers: kafka.shop.example:9094
    ssl:
      protocol: TLSv1.3
      trust-store-location: file:/etc/shop/trust.jks
