spring:
  kafka:
    bootstrap-servers: kafka:19092
