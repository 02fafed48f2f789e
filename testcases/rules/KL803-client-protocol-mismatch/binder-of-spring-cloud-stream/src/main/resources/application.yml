spring:
  cloud:
    stream:
      kafka:
        binder:
          brokers: one.example.net:9092
          configuration:
            security.protocol: SSL
