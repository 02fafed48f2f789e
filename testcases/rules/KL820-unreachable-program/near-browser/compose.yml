services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
  registry:
    image: confluentinc/cp-schema-registry:8.0.0
    ports: ["8081:8081"]
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka:9092
      SCHEMA_REGISTRY_LISTENERS: http://0.0.0.0:8081
  page:
    image: landoop/schema-registry-ui:0.9.5
    environment:
      SCHEMAREGISTRY_URL: http://localhost:8081
  web:
    image: acme/web:1
    environment:
      PUBLIC_REGISTRY_URL: http://localhost:8081
  host:
    image: acme/app:1
    network_mode: host
    environment:
      SCHEMA_REGISTRY_URL: http://localhost:8081
  other:
    image: acme/other:1
    ports: ["9081:8081"]
    environment:
      SELF_URL: http://localhost:8081
