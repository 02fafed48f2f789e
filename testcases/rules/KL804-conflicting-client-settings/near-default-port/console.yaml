kafka:
  brokers: ["kafka"]
