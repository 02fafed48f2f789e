services:
  bus:
    image: apache/kafka:4.1.0
    command: [bash, -c, "/opt/kafka/bin/kafka-storage.sh format -g -t Pq7dEk2uTnW4sYb0Hj5xZg -c /init/storage.properties && exec /etc/kafka/docker/run"]
    volumes: ["./storage.properties:/init/storage.properties"]
    environment:
      CLUSTER_ID: Pq7dEk2uTnW4sYb0Hj5xZg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9193
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9192,CONTROLLER://:9193
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9192
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  extra:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: Vw3c9LmQRZ2hXo5Tn8yKbA
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9193
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9192
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://extra:9192
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
