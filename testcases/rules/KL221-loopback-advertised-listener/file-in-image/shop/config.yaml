events:
  brokers: ["bus:9092"]
