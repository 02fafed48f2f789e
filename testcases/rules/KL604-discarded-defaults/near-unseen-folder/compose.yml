services:
  kafka:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NUM_PARTITIONS: 3
    volumes:
      - /srv/kafka:/mnt/shared/config
