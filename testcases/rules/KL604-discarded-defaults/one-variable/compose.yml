services:
  kafka:
    image: apache/kafka:3.8.0
    environment:
      KAFKA_NUM_PARTITIONS: 3
