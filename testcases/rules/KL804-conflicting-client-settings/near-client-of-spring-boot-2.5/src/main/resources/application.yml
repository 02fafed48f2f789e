spring:
  kafka:
    bootstrap-servers: kafka.example.net:9092
    producer:
      properties:
        delivery.timeout.ms: 30000
