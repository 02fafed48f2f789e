services:
  kafka:
    build: .
  app:
    image: example/app:1
    environment: {KAFKA_BOOTSTRAP_SERVERS: "kafka:9092"}
