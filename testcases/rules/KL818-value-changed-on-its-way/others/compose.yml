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
  console:
    image: redpandadata/console:v3.1.1
    environment:
      KAFKA_BROKERS: kafka:9092
      KAFKA_SASL_ENABLED: "true"
      KAFKA_SASL_USERNAME: console
      KAFKA_SASL_PASSWORD: look,around
  kafdrop:
    image: obsidiandynamics/kafdrop:4.1.0
    environment:
      KAFKA_BROKERCONNECT: kafka:9092
      KAFKA_PROPERTIES: security.protocol=SASL_PLAINTEXT
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:9092
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SASL_PLAINTEXT
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM: PLAIN
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="ui" password="look,around";
  vector:
    image: timberio/vector:0.57.0-alpine
    volumes:
      - ./vector.toml:/etc/vector/vector.toml:ro
