services:
  connect:
    image: confluentinc/cp-kafka-connect:7.9.1
    network_mode: host
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.example.net:9092
      CONNECT_GROUP_ID: sinks
      CONNECT_CONFIG_STORAGE_TOPIC: sinks-config
      CONNECT_OFFSET_STORAGE_TOPIC: sinks-offsets
      CONNECT_STATUS_STORAGE_TOPIC: sinks-status
      CONNECT_REST_ADVERTISED_HOST_NAME: east.example.net
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
  connect-2:
    image: confluentinc/cp-kafka-connect:7.9.1
    network_mode: host
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.example.net:9092
      CONNECT_REST_PORT: 8084
      CONNECT_GROUP_ID: sinks
      CONNECT_CONFIG_STORAGE_TOPIC: sinks-config
      CONNECT_OFFSET_STORAGE_TOPIC: sinks-offsets
      CONNECT_STATUS_STORAGE_TOPIC: sinks-status
      CONNECT_REST_ADVERTISED_HOST_NAME: east.example.net
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
