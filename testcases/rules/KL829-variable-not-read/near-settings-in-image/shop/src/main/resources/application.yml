spring:
  kafka:
    bootstrap-servers: ${BROKERS}
    consumer: {group-id: a}
