services:
  elm:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 3000000
