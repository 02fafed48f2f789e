services:
  connect:
    image: confluentinc/cp-kafka-connect:7.9.1
    ports: ["8083:8083"]
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.example.net:9092
      CONNECT_GROUP_ID: sinks
      CONNECT_CONFIG_STORAGE_TOPIC: sinks-config
      CONNECT_OFFSET_STORAGE_TOPIC: sinks-offsets
      CONNECT_STATUS_STORAGE_TOPIC: sinks-status
      CONNECT_REST_ADVERTISED_HOST_NAME: east.example.net
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
