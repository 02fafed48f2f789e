on: push
jobs:
  test:
    runs-on: ubuntu-latest
    services:
      zookeeper:
        image: bitnamilegacy/zookeeper
        env:
          ALLOW_ANONYMOUS_LOGIN: "yes"
      kafka:
        image: bitnamilegacy/kafka
        ports: ["9092:9092"]
        env:
          KAFKA_CFG_ZOOKEEPER_CONNECT: zookeeper:2181
          ALLOW_PLAINTEXT_LISTENER: "yes"
          KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
    steps:
      - run: make test
