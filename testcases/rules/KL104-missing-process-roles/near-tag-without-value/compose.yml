services:
  zoo:
    image: confluentinc/cp-zookeeper:${PLATFORM}
  stock:
    image: confluentinc/cp-server:${PLATFORM}
    environment:
      KAFKA_BROKER_ID: 4
      KAFKA_ZOOKEEPER_CONNECT: zoo:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://stock:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
