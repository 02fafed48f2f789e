exporters:
  kafka:
    brokers: ["10.20.0.4:9092"]
    auth:
      sasl: {username: shipper, password: sea-salt, mechanism: PLAIN}
    tls:
      insecure: false
