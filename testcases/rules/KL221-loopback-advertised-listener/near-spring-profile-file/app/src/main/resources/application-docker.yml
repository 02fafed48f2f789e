spring:
  kafka:
    bootstrap-servers: kafka:29092
