spring:
  kafka:
    bootstrap-servers: kafka1:9092
    producer:
      bootstrap-servers: ${KAFKA_HOST}:9093
