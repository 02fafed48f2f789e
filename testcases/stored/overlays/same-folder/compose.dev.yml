services:
  ash:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 7000000
      KAFKA_NUM_IO_THRAEDS: 4
