services:
  bus:
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
