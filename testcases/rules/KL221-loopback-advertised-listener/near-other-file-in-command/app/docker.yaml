kafka:
  brokers: kafka:29092
