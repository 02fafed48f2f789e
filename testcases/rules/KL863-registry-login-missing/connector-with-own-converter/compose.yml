services:
  registry:
    image: confluentinc/cp-schema-registry:7.7.1
    volumes:
      - ./jaas.conf:/etc/registry/jaas.conf
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      SCHEMA_REGISTRY_AUTHENTICATION_METHOD: BASIC
      SCHEMA_REGISTRY_AUTHENTICATION_REALM: Registry
      SCHEMA_REGISTRY_AUTHENTICATION_ROLES: admin
      SCHEMA_REGISTRY_OPTS: -Djava.security.auth.login.config=/etc/registry/jaas.conf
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
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: io.confluent.connect.avro.AvroConverter
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL: http://registry:8081
      CONNECT_VALUE_CONVERTER_BASIC_AUTH_CREDENTIALS_SOURCE: USER_INFO
      CONNECT_VALUE_CONVERTER_BASIC_AUTH_USER_INFO: connect:sea-salt
