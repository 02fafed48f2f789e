services:
  bus:
    environment:
      KAFKA_MESSAGE_MAX_BYTES: 2000000
  app:
    environment:
      SPRING_PROFILES_ACTIVE: small
