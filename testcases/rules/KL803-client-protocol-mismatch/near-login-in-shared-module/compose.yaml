services:
  bus:
    image: apache/kafka:3.9.1
    container_name: bus
    ports: []
    environment:
      KAFKA_NODE_ID: '7'
      KAFKA_PROCESS_ROLES: 'broker,controller'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '7@localhost:9099'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CTL'
      KAFKA_LISTENERS: 'IN://:19092,OUT://:9092,CTL://:9099'
      KAFKA_ADVERTISED_LISTENERS: 'IN://bus:19092,OUT://bus:9092'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:SASL_PLAINTEXT,CTL:PLAINTEXT'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'IN'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
      KAFKA_SASL_ENABLED_MECHANISMS: 'PLAIN'
      KAFKA_LISTENER_NAME_OUT_PLAIN_SASL_JAAS_CONFIG: 'org.apache.kafka.common.security.plain.PlainLoginModule required user_till="t1ll";'
  till:
    build: ./till
    environment:
      KAFKA_BOOTSTRAP_SERVERS: bus:9092
