services:
  bus:
    image: apache/kafka:3.9.1
    container_name: bus
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: '7'
      KAFKA_PROCESS_ROLES: 'broker,controller'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '7@localhost:9099'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CTL'
      KAFKA_LISTENERS: 'IN://:19092,OUT://:9092,CTL://:9099'
      KAFKA_ADVERTISED_LISTENERS: 'IN://bus:19092,OUT://localhost:9092'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:PLAINTEXT,CTL:PLAINTEXT'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'IN'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
  worker:
    image: confluentinc/cp-kafka-connect:7.7.1
    ports: ["8087:8087"]
    environment:
      CONNECT_REST_PORT: 8087
      CONNECT_BOOTSTRAP_SERVERS: bus:19092
      CONNECT_REST_ADVERTISED_HOST_NAME: worker
      CONNECT_GROUP_ID: w
      CONNECT_CONFIG_STORAGE_TOPIC: w-config
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_OFFSET_STORAGE_TOPIC: w-offset
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_STATUS_STORAGE_TOPIC: w-status
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
