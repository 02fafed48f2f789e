services:
  controller:
    image: apache/kafka:4.0.0
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.9.0.1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
