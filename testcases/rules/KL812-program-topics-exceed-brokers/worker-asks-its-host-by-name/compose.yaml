services:
  bus:
    image: apache/kafka:4.1.0
    ports: ["9092:9092", "9094:9094"]
    environment:
      CLUSTER_ID: 5L6g3nShT-eMCtK--X86sw
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,HOST://:9094,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092,HOST://localhost:9094
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
  connect:
    image: confluentinc/cp-kafka-connect:7.9.0
    extra_hosts: ["bus.shop.test:host-gateway"]
    environment:
      CONNECT_BOOTSTRAP_SERVERS: bus.shop.test:9092
      CONNECT_GROUP_ID: g
      CONNECT_CONFIG_STORAGE_TOPIC: c-config
      CONNECT_OFFSET_STORAGE_TOPIC: c-offsets
      CONNECT_STATUS_STORAGE_TOPIC: c-status
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
