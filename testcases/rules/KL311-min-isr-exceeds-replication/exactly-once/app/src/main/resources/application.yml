spring:
  kafka:
    bootstrap-servers: 10.0.0.5:9092
    streams:
      application-id: totals
      properties:
        processing.guarantee: exactly_once_v2
