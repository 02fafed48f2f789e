services:
  store:
    image: example/store:1
    environment:
      KAFKA_BOOTSTRAP_SERVERS: bus:9092
