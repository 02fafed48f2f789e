services:
  late:
    image: confluentinc/cp-kafka:8.1.0
    environment:
      CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
      IS_DYNAMIC_QUORUM: "true"
      KAFKA_NODE_ID: 14
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: first.example.com:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
    ports: ["9093:9093"]
