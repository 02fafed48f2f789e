cp-kafka:
  brokers: 3
