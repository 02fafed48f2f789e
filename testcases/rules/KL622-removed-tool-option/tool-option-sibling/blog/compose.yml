services:
  old:
    image: confluentinc/cp-kafka:7.4.0
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zk.example.org:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://old:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
