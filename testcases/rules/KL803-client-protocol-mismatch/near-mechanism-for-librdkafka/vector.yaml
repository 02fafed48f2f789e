sinks:
  logs:
    type: kafka
    bootstrap_servers: localhost:9094
    sasl:
      enabled: true
      username: shipper
      password: heron-12
    librdkafka_options:
      sasl.mechanism: PLAIN
