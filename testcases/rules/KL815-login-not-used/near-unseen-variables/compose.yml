services:
  console:
    image: redpandadata/console:v2.8.0
    env_file: /etc/site/kafka.env
    environment:
      KAFKA_BROKERS: kafka.example.com:9092
      KAFKA_SASL_USERNAME: console
      KAFKA_SASL_PASSWORD: tulip42
