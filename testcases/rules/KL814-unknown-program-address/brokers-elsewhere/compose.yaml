services:
  one:
    image: confluentinc/cp-kafka-connect:7.9.0
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus.example.net:9092
      CONNECT_GROUP_ID: pipes
      CONNECT_REST_ADVERTISED_HOST_NAME: localhost
      CONNECT_CONFIG_STORAGE_TOPIC: pipes-configs
      CONNECT_OFFSET_STORAGE_TOPIC: pipes-offsets
      CONNECT_STATUS_STORAGE_TOPIC: pipes-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
  two:
    image: confluentinc/cp-kafka-connect:7.9.0
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus.example.net:9092
      CONNECT_GROUP_ID: pipes
      CONNECT_REST_ADVERTISED_HOST_NAME: two
      CONNECT_CONFIG_STORAGE_TOPIC: pipes-configs
      CONNECT_OFFSET_STORAGE_TOPIC: pipes-offsets
      CONNECT_STATUS_STORAGE_TOPIC: pipes-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
