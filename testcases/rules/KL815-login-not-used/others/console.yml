kafka:
  brokers: ["kafka:9092"]
  sasl:
    username: console
    password: look-around
