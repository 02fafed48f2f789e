x-common: &common
  CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1:9093,2@oak2:9093,3@oak3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data

services:
  oak1:
    image: apache/kafka:3.9.1
    volumes: ["oak1:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak1:9092
  oak2:
    image: apache/kafka:3.9.1
    volumes: ["oak2:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak2:9092
  oak3:
    image: apache/kafka:3.9.1
    volumes: ["oak3:/var/lib/kafka/data"]
    environment:
      <<: *common
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak3:9092
      KAFKA_LOG_RETENTION_HOURS: 24
      KAFKA_MESSAGE_MAX_BYTES: 5000000
  shop:
    image: example/shop:1.0
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: oak1:9094
  billing:
    image: example/billing:1.0
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: oak2:9094

volumes:
  oak1:
  oak2:
  oak3:
