spring:
  kafka:
    bootstrap-servers: ${KAFKA_BROKERS:localhost:9092}
