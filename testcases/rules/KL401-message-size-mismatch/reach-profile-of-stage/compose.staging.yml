services:
  bus:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 8000000
  app:
    environment:
      LOG: debug
