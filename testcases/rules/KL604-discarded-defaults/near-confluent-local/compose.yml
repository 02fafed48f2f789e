services:
  kafka:
    image: confluentinc/confluent-local:7.6.1
    environment:
      KAFKA_NUM_PARTITIONS: 3
