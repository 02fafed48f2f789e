services:
  shop:
    image: example/shop:1
    networks: [inner]
    environment:
      KAFKA_BROKERS: bus:9092
