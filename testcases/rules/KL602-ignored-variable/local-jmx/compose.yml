services:
  broker:
    image: confluentinc/confluent-local:7.9.1
    environment:
      KAFKA_JMX_PORT: 9555
