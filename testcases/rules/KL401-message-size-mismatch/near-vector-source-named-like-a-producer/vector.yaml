sources:
  producer_logs:
    type: kafka
    bootstrap_servers: log:9092
    group_id: archive
    librdkafka_options:
      message.max.bytes: "5000000"
