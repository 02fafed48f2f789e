services:
  kafka:
    image: apache/kafka:3.9.1
    environment:
      KAFKA_NODE_ID: '1'
      KAFKA_PROCESS_ROLES: 'broker,controller'
      KAFKA_LISTENERS: 'IN://:9092,CONTROLLER://:9093'
      KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:9092'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'IN'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka:9093'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: '1'
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: '1'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,CONTROLLER:PLAINTEXT'
  init:
    image: apache/kafka:3.9.1
    volumes: ["./c:/c"]
    command: ["bash", "-c", "bash /c/t.sh"]
    depends_on: ["kafka"]
    environment:
      SECURE: 'false'
