services:
  kafka:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NUM_PARTITIONS: 6
    volumes:
      - ./config:/mnt/shared/config
