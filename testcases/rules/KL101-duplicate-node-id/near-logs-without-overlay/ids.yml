services:
  ash:
    environment:
      KAFKA_NODE_ID: 3
