services:
  oak1:
    environment:
      KAFKA_NUM_PARTITIONS: 2
  oak2:
    environment:
      KAFKA_NUM_PARTITIONS: 2
  oak3:
    environment:
      KAFKA_NUM_PARTITIONS: 2
