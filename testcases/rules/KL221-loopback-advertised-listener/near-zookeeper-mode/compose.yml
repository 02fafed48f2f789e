services:
  zoo:
    image: zookeeper:3.9
  bus:
    image: confluentinc/cp-kafka:7.5.0
    environment:
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zoo:2181
  orders:
    image: example/orders:1
    environment:
      KAFKA_BOOTSTRAP_SERVERS: bus:9092
