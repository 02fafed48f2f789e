spring:
  kafka:
    bootstrap-servers: localhost:9092
    producer:
      acks: some
      batch-size: 16KB
    consumer:
      max-poll-records: ${BATCH:100}
