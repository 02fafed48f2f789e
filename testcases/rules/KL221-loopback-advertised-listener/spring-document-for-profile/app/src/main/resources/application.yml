spring:
  kafka:
    bootstrap-servers: localhost:9092
---
spring:
  config:
    activate:
      on-profile: docker
  kafka:
    bootstrap-servers: kafka:9092
