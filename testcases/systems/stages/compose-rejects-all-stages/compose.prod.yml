services:
  oak:
    environment:
      KAFKA_LOG_RETENTION_HOURS: 720
