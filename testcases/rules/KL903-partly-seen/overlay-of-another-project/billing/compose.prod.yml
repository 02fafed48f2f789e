services:
  broker1:
    environment:
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
