spring:
  application:
    name: billing
  kafka:
    bootstrap-servers: kafka.example.net:9092
