services:
  kafka-1:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: 8vXq1nJpTgKc5dZrWm0bYQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  console:
    image: conduktor/conduktor-console:1.30.0
    environment:
      CDK_DATABASE_URL: postgresql://console@db.example.org:5432/console
      CDK_IN_CONF_FILE: /etc/console.yaml
    volumes: [./console.yaml:/etc/console.yaml]
