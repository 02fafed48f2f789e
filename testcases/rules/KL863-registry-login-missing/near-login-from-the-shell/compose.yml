services:
  connect:
    image: confluentinc/cp-kafka-connect:7.7.1
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      CONNECT_GROUP_ID: connect
      CONNECT_CONFIG_STORAGE_TOPIC: connectcc
      CONNECT_OFFSET_STORAGE_TOPIC: connectco
      CONNECT_STATUS_STORAGE_TOPIC: connectcs
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: io.confluent.connect.avro.AvroConverter
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL: https://psrc-1.eu.aws.confluent.cloud
      CONNECT_VALUE_CONVERTER_BASIC_AUTH_CREDENTIALS_SOURCE: USER_INFO
      CONNECT_VALUE_CONVERTER_BASIC_AUTH_USER_INFO:
