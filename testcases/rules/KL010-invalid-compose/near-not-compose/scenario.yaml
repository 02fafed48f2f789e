title: smoke
services:
  kafka:
    environment:
      KAFKA_NUM_PARTITIONS: 2
    properties:
      bootstrap.servers: localhost:9092
  extra:
    docker:
      image: alpine
actions: [produce]
