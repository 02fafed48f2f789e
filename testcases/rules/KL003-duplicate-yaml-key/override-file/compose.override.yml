services:
  kafka:
    environment:
      KAFKA_NUM_PARTITIONS: 6
