sinks:
  logs:
    type: kafka
    inputs: [journal]
    bootstrap_servers: bus.example.org:9092
    topic: logs
    sasl:
      enabled: true
      username: shipper
      password: ${BUS_PASSWORD}
    librdkafka_options:
      sasl.mechanism: PLAIN
