akhq:
  connections:
    shop:
      properties:
        bootstrap.servers: "kafka:9092"
        security.protocol: SASL_PLAINTEXT
        sasl.mechanism: PLAIN
        sasl.username: shipper
        sasl.password: sea-salt
