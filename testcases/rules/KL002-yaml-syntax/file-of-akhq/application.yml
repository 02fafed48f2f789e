akhq:
  connections:
    dev:
      properties:
        bootstrap.servers: "kafka:29092"
            security.protocol: SASL_PLAINTEXT
            sasl.mechanism: PLAIN
            sasl.jaas.config: org.apache.kafka.common.security.plain.PlainLoginModule required username="ops" password="tulip42";
