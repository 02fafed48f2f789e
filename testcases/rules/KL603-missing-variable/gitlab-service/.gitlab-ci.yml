variables:
  ALLOW_PLAINTEXT_LISTENER: "yes"

test:
  image: node:22
  services:
    - name: bitnamilegacy/kafka:4.0.0
      alias: kafka
      variables:
        KAFKA_CFG_ZOOKEEPER_CONNECT: zookeeper:2181
        KAFKA_CFG_LISTENERS: PLAINTEXT://:9092
        KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  script:
    - npm test
