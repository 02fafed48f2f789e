spring.kafka:
  bootstrap-servers: ${KAFKA:localhost:9092}
  security.protocol: SASL_SSL
  consumer:
    enable-auto-commit: true
  producer:
    batch-size: 16KB
    properties:
      "[linger.ms]": 5
delivery.timeout.ms: 1
