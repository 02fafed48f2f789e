spring:
  kafka:
    security:
      protocol: SSL
