spring:
  kafka:
    producer:
      bootstrap-servers: kafka.example.net:9092
    consumer:
      bootstrap-servers: kafka.example.net:9092
