x-settings: &settings
  CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@boss:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1

services:
  boss:
    image: apache/kafka:3.9.1
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
      KAFKA_LOG_DIRS: /opt/kafka/one
    volumes:
      - both:/opt/kafka
  bus:
    image: apache/kafka:3.9.1
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data/two
    volumes:
      - both:/var/lib/kafka/data
volumes:
  both:
