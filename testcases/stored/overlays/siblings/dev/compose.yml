services:
  fir:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 7000000
