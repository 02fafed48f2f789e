sources:
  bills:
    type: kafka
    bootstrap_servers: kafka:9092
    group_id: vector
    topics: [bills]
    sasl:
      enabled: true
      mechanism: PLAIN
      username: billing
      password: ${PASSWORD}
