kafka:
  brokers: ["bus:9092"]
