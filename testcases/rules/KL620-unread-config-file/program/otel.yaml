exporters:
  kafka:
    brokers: ["kafka:29092"]
