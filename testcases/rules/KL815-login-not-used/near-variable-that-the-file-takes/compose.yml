services:
  shop:
    image: example/shop:1
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka.example.net:9092
      SPRING_KAFKA_SASL_MECHANISM: PLAIN
