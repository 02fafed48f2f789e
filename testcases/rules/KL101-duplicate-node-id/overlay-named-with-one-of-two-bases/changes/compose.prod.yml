services:
  log3:
    environment:
      KAFKA_NODE_ID: 2
