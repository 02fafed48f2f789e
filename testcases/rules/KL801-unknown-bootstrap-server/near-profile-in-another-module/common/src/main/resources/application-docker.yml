spring:
  kafka:
    bootstrap-servers: bus:9092
