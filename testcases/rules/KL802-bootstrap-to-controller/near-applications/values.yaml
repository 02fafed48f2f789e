kafka:
  controllers:
    bootstrap.servers: kafka1:9093
