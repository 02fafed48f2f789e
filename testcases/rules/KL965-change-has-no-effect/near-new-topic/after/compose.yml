services:
  bus:
    image: apache/kafka:4.1.0
    volumes: ['./data:/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: /data
  topics:
    image: apache/kafka:4.1.0
    command:
      - sh
      - -c
      - |
        /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --create --if-not-exists \
          --topic images --partitions 3
        /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9092 --create --if-not-exists \
          --topic videos --partitions 6 --config max.message.bytes=4000000
