services:
  kafka:
    image: confluentinc/confluent-local:7.6.1
    environment:
      KAFKA_OPTS: -Xmx512m -Xms512m
