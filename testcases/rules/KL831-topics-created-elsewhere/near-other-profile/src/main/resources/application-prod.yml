spring:
  kafka:
    producer:
      bootstrap-servers: kafka-write.example.net:9092
