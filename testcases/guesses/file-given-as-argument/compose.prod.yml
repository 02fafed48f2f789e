services:
  bus:
    environment:
      KAFKA_NUM_PARTITIONS: 6
