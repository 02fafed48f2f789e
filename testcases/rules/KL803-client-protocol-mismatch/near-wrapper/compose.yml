services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: '1'
      KAFKA_PROCESS_ROLES: 'broker,controller'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER'
      KAFKA_LISTENERS: 'INT://:29092,EXT://:9092,CONTROLLER://:9093'
      KAFKA_ADVERTISED_LISTENERS: 'INT://kafka:29092,EXT://localhost:9092'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'INT:SASL_PLAINTEXT,EXT:PLAINTEXT,CONTROLLER:PLAINTEXT'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'EXT'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: '1'
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: '1'
      KAFKA_SASL_ENABLED_MECHANISMS: 'SCRAM-SHA-512'
      KAFKA_LISTENER_NAME_INT_SCRAM___SHA___512_SASL_JAAS_CONFIG: 'org.apache.kafka.common.security.scram.ScramLoginModule required;'
  init:
    image: confluentinc/cp-kafka:7.9.0
    entrypoint: [bash, /w.sh]
    volumes: ["./w.sh:/w.sh"]
