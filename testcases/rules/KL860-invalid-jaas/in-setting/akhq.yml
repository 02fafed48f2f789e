akhq:
  connections:
    shop:
      properties:
        bootstrap.servers: "kafka:9092"
        security.protocol: SASL_PLAINTEXT
        sasl.mechanism: PLAIN
        sasl.jaas.config: org.apache.kafka.common.security.plain.PlainLoginModule required username="shipper" password="sea-salt"
