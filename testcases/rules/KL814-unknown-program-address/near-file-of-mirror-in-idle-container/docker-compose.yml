services:
  kafka:
    image: confluentinc/cp-kafka:7.7.1
    ports:
    - 9092:9092
    environment:
    - CLUSTER_ID=q1Sh-9_ISia_zwGINzRvyQ
    - KAFKA_NODE_ID=1
    - KAFKA_PROCESS_ROLES=broker,controller
    - KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:29093
    - KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
    - KAFKA_LISTENERS=INTERNAL://:29092,EXTERNAL://:9092,CONTROLLER://:29093
    - KAFKA_ADVERTISED_LISTENERS=INTERNAL://kafka:29092,EXTERNAL://localhost:9092
    - KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
    - KAFKA_INTER_BROKER_LISTENER_NAME=INTERNAL
    - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
    - KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1
    - KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1
  m1:
    image: confluentinc/cp-kafka:7.7.1
    command: connect-mirror-maker /mm2.properties
    volumes:
    - ./mm2.properties:/mm2.properties
    restart: unless-stopped
  cli:
    image: confluentinc/cp-kafka:7.7.1
    command: sleep infinity
    volumes:
    - ./mm2.properties:/mm2.properties
