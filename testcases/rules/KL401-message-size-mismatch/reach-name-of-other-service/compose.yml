services:
  queue:
    image: wurstmeister/kafka
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_HOST_NAME: queue
      KAFKA_ZOOKEEPER_CONNECT: keeper:2181
  keeper:
    image: zookeeper:3.9
