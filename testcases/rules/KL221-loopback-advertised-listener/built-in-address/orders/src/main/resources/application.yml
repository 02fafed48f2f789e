spring:
  kafka:
    bootstrap-servers: kafka:9092
