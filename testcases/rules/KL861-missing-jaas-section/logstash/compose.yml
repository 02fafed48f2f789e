services:
  kafka:
    image: confluentinc/cp-kafka:7.9.2
    environment:
      CLUSTER_ID: fFw5k2hYQPmSJVbRvWdXUA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CLIENTS://:9092,BROKERS://:9091,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092,BROKERS://kafka:9091
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_CLIENTS_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required user_shipper="sea-salt";
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
  logstash:
    image: docker.elastic.co/logstash/logstash:8.17.4
    volumes:
      - ./pipeline:/usr/share/logstash/pipeline:ro
      - ./login.conf:/etc/logstash/login.conf:ro
