services:
  bus:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 7000000
  app:
    environment:
      KAFKA_PRODUCER_MAX_REQUEST_SIZE: 7000000
