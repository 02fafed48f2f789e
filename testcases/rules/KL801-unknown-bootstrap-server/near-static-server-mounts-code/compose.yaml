services:
  bus:
    image: apache/kafka:3.9.1
    container_name: bus
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: '7'
      KAFKA_PROCESS_ROLES: 'broker,controller'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '7@localhost:9099'
      KAFKA_CONTROLLER_LISTENER_NAMES: 'CTL'
      KAFKA_LISTENERS: 'IN://:19092,OUT://:9092,CTL://:9099'
      KAFKA_ADVERTISED_LISTENERS: 'IN://bus:19092,OUT://localhost:9092'
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:PLAINTEXT,CTL:PLAINTEXT'
      KAFKA_INTER_BROKER_LISTENER_NAME: 'IN'
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
  site:
    image: python:3.12
    working_dir: /src
    volumes: [".:/src"]
    restart: always
    command: python -m http.server 8000
  job:
    image: python:3.12
    working_dir: /src
    volumes: [".:/src"]
    restart: always
    command: python -m shop.settings
    environment:
      KAFKA_BOOTSTRAP_SERVERS: bus:19092
