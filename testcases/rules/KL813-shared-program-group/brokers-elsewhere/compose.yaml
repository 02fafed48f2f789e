services:
  orders:
    image: confluentinc/cp-kafka-connect:7.9.0
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus.example.net:9092
      CONNECT_GROUP_ID: pipes
      CONNECT_REST_ADVERTISED_HOST_NAME: orders
      CONNECT_CONFIG_STORAGE_TOPIC: orders-configs
      CONNECT_OFFSET_STORAGE_TOPIC: orders-offsets
      CONNECT_STATUS_STORAGE_TOPIC: orders-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
  users:
    image: confluentinc/cp-kafka-connect:7.9.0
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus.example.net:9092
      CONNECT_GROUP_ID: pipes
      CONNECT_REST_ADVERTISED_HOST_NAME: users
      CONNECT_CONFIG_STORAGE_TOPIC: users-configs
      CONNECT_OFFSET_STORAGE_TOPIC: users-offsets
      CONNECT_STATUS_STORAGE_TOPIC: users-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
