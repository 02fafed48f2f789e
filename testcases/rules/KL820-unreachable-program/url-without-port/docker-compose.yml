services:
  bus:
    image: confluentinc/cp-kafka:7.7.1
    ports: ["9092:9092"]
    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_PROCESS_ROLES=broker,controller
      - KAFKA_CONTROLLER_QUORUM_VOTERS=1@bus:9093
      - KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
      - KAFKA_LISTENERS=IN://:19092,OUT://:9092,CONTROLLER://:9093
      - KAFKA_ADVERTISED_LISTENERS=IN://bus:19092,OUT://localhost:9092
      - KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=IN:PLAINTEXT,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT
      - KAFKA_INTER_BROKER_LISTENER_NAME=IN
      - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
      - KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1
      - KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1
      - CLUSTER_ID=q1Sh-9_ISia_zwGINzRvyQ
  registry:
    image: confluentinc/cp-schema-registry:7.7.1
    depends_on: [bus]
    environment:
      - SCHEMA_REGISTRY_HOST_NAME=registry
      - SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS=bus:19092
  ksql:
    image: confluentinc/cp-ksqldb-server:7.7.1
    depends_on: [bus]
    environment:
      - KSQL_BOOTSTRAP_SERVERS=bus:19092
      - KSQL_LISTENERS=http://0.0.0.0:8088
      - KSQL_KSQL_SCHEMA_REGISTRY_URL=http://registry
