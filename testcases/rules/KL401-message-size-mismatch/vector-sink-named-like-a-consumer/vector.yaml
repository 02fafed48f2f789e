sinks:
  for_consumers:
    type: kafka
    bootstrap_servers: log:9092
    topic: events
    librdkafka_options:
      message.max.bytes: "5000000"
