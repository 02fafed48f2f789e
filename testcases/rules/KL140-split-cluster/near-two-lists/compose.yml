x-env: &env
  CLUSTER_ID: 3Zt6aVwPQ5mJk1XyR8uLdg
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
services:
  east:
    image: confluentinc/cp-kafka:7.8.0
    environment:
      <<: *env
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@east:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://east:9092
  west:
    image: confluentinc/cp-kafka:7.8.0
    environment:
      <<: *env
      KAFKA_NODE_ID: 2
      KAFKA_CONTROLLER_QUORUM_VOTERS: 2@west:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://west:9092
  shop:
    image: example/shop:5
    environment:
      SOURCE_KAFKA: east:9092
      TARGET_KAFKA: west:9092
