services:
  quorum:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: Zk3vQm8xT0aB7cLw2nYp5g
      KAFKA_PROCESS_ROLES: controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@quorum:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
