name: shop
services:
  elm:
    image: apache/kafka:4.1.1
    ports: ["19094:9094"]
    volumes: ["elm:/var/lib/kafka/data"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm:9093,2@fir:9093,3@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://elm:9092,HOST://localhost:19094
      KAFKA_LOG_DIRS: /var/lib/kafka/data
  fir:
    image: apache/kafka:4.1.1
    ports: ["29094:9094"]
    volumes: ["fir:/var/lib/kafka/data"]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm:9093,2@fir:9093,3@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://fir:9092,HOST://localhost:29094
      KAFKA_LOG_DIRS: /var/lib/kafka/data
  oak:
    image: apache/kafka:4.1.1
    ports: ["39094:9094", "9092:9092"]
    volumes: ["oak:/var/lib/kafka/data"]
    environment:
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm:9093,2@fir:9093,3@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak:9092,HOST://localhost:39094
      KAFKA_LOG_DIRS: /var/lib/kafka/data
volumes: {elm: {}, fir: {}, oak: {}}
