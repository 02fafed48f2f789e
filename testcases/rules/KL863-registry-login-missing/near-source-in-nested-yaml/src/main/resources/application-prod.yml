spring:
  kafka:
    bootstrap-servers: prod.example:9092
    properties:
      basic.auth.user.info: ${SR}
