services:
  bus:
    environment:
      KAFKA_LOG_RETENTION_HOURS: 72
