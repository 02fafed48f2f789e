services:
  oak1:
    environment:
      KAFKA_NUM_PARTITIONS: 6
  oak2:
    environment:
      KAFKA_NUM_PARTITIONS: 6
  oak3:
    environment:
      KAFKA_NUM_PARTITIONS: 6
