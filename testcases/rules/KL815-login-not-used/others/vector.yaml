sources:
  app:
    type: kafka
    bootstrap_servers: kafka:9092
    group_id: vector
    topics: [logs]
    sasl:
      username: logs
      password: timber
