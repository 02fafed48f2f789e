services:
  connect:
    image: quay.io/debezium/connect:3.0
    environment:
      BOOTSTRAP_SERVERS: REPLACE_WITH_BROKERS
      GROUP_ID: g
      CONFIG_STORAGE_TOPIC: c
      OFFSET_STORAGE_TOPIC: o
      STATUS_STORAGE_TOPIC: s
