spring:
  kafka:
    bootstrap-servers: ${app.broker:localhost:9092}
