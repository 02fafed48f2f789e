services:
  kafka:
    image: apache/kafka:4.0.0
    env_file: kafka.env
    environment:
      KAFKA_NUM_PARTITIONS: 3
