services:
  bus:
    image: apache/kafka:4.1.0
    ports:
      - "19092:9092"
    environment:
      KAFKA_NUM_PARTITIONS: 3
