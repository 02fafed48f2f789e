services:
  bus:
    image: apache/kafka:4.1.0
    network_mode: host
    extends: {file: host2.yml, service: bus}
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.7.0.1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.7.0.3:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
