spring:
  kafka:
    bootstrap-servers: kafka1:9093
