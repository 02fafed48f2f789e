services:
  bus:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 2000000
  app:
    environment:
      KAFKA_PRODUCER_MAX_REQUEST_SIZE: 2000000
