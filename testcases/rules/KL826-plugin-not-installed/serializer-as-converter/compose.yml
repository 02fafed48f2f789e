services:
  connect:
    image: confluentinc/cp-kafka-connect:7.7.1
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      CONNECT_GROUP_ID: c
      CONNECT_CONFIG_STORAGE_TOPIC: cc
      CONNECT_OFFSET_STORAGE_TOPIC: co
      CONNECT_STATUS_STORAGE_TOPIC: cs
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_KEY_CONVERTER: org.apache.kafka.common.serialization.StringSerializer
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JSONConverter
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
