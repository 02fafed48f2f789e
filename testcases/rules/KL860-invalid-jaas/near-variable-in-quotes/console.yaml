clusters:
  - id: local
    name: Local
    bootstrapServers: kafka-1:9092
    properties: |
      security.protocol=${PROTOCOL}
      sasl.jaas.config="${LOGIN:-}"
