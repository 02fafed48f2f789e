spring:
  application:
    name: billing
  kafka:
    bootstrap-servers: localhost:9092
    consumer:
      auto-offset-reset: earliest
