services:
  connect:
    image: confluentinc/cp-kafka-connect:7.7.1
    mem_limit: 768m
    command:
      - bash
      - -c
      - |
        export KAFKA_HEAP_OPTS="-Xms256m -Xmx400m"
        exec /etc/confluent/docker/run
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      CONNECT_GROUP_ID: connect
      CONNECT_CONFIG_STORAGE_TOPIC: connectcc
      CONNECT_OFFSET_STORAGE_TOPIC: connectco
      CONNECT_STATUS_STORAGE_TOPIC: connectcs
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
