spring:
  application:
    name: orders
  kafka:
    bootstrap-servers: localhost:9092
    producer:
      acks: all
      properties:
        delivery.timeout.ms: 1000
        linger.ms: 5
---
spring:
  config:
    activate:
      on-profile: test
  kafka:
    consumer:
      bootstrapServers:
        - localhost
