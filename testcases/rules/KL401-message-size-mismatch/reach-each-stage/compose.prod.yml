services:
  bus:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 7000000
  app:
    environment:
      LOG: warn
