services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    entrypoint: ["/scripts/wait.sh"]
    volumes: ["./wait.sh:/scripts/wait.sh:ro"]
    environment:
      CLUSTER_ID: Jw1VvHcIRz-lwnPSJmuXaQ
      KAFKA_NODE_ID: one
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
