services:
  kafka:
    image: apache/kafka:4.0.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: INSIDE://:19092,HOST://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:19092,HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
  profile:
    build: profile
    environment:
      SPRING_PROFILES_ACTIVE: docker
  reference:
    build: reference
    environment:
      BROKERS: kafka:19092
  same-key:
    build: same-key
    environment:
      Kafka__BootstrapServers: kafka:19092
  option:
    build: option
    command: java -jar /app.jar --spring.kafka.bootstrap-servers=kafka:19092
  mounted:
    build: mounted
    volumes:
      - ./other.yml:/config/application.yml
  on-host:
    image: acme/worker:1
    network_mode: host
    environment:
      KAFKA_ADDRESS: localhost:9092
  web:
    image: acme/web:1
    environment:
      KAFKA_PUBLIC_ADDRESS: localhost:9092
