services:
  bus:
    image: wurstmeister/kafka:2.13-2.8.1
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper.example.net:2181
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_CREATE_TOPICS: orders:1:1;logs:1:1
      KAFKA_CREATE_TOPICS_SEPARATOR: ";"
