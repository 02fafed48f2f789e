services:
  console:
    image: redpandadata/console:v2.8.0
    environment:
      KAFKA_BROKERS: b-1.shop.a1b2c3.c2.kafka.eu-west-1.amazonaws.com:9096
      KAFKA_TLS_ENABLED: "true"
      KAFKA_SASL_ENABLED: "true"
      KAFKA_SASL_USERNAME: viewer
      KAFKA_SASL_PASSWORD: Wren-4-field
