services:
  pipes:
    image: confluentinc/cp-kafka-connect:7.9.0
    environment:
      CONNECT_BOOTSTRAP_SERVERS: pkc-a1b2c.eu-west-1.aws.confluent.cloud:9092
      CONNECT_GROUP_ID: pipes
      CONNECT_REST_ADVERTISED_HOST_NAME: pipes
      CONNECT_CONFIG_STORAGE_TOPIC: pipes-configs
      CONNECT_OFFSET_STORAGE_TOPIC: pipes-offsets
      CONNECT_STATUS_STORAGE_TOPIC: pipes-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_SECURITY_PROTOCOL: SASL_SSL
      CONNECT_SASL_MECHANISM: PLAIN
      CONNECT_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="${KEY:?}" password="${SECRET:?}";
      CONNECT_PRODUCER_SECURITY_PROTOCOL: SASL_SSL
      CONNECT_PRODUCER_SASL_MECHANISM: PLAIN
      CONNECT_PRODUCER_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="${KEY:?}" password="${SECRET:?}";
      CONNECT_CONSUMER_SECURITY_PROTOCOL: SASL_SSL
      CONNECT_CONSUMER_SASL_MECHANISM: PLAIN
      CONNECT_CONSUMER_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="${KEY:?}" password="${SECRET:?}";
