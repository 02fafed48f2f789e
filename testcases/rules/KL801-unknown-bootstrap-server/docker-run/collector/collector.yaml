exporters:
  kafka:
    brokers: [localhost:9092]
