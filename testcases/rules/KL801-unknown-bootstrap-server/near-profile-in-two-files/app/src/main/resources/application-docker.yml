spring:
  kafka:
    bootstrap-servers: localhost:9094
