services:
  connect:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      CONNECT_BOOTSTRAP_SERVERS: north.example.com:9092
      CONNECT_GROUP_ID: mirror
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_CONFIG_STORAGE_TOPIC: mirror-config
      CONNECT_OFFSET_STORAGE_TOPIC: mirror-offsets
      CONNECT_STATUS_STORAGE_TOPIC: mirror-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
