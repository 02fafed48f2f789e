events:
  brokers: ["bus:19092"]
