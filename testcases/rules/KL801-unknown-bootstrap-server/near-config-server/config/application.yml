spring:
  kafka:
    bootstrap-servers: ${BROKERS:localhost:9094}
