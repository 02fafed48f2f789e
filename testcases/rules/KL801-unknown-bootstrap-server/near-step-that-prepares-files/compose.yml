services:
  bus:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NODE_ID: "3"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 3@localhost:6093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:6092,CONTROLLER://:6093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:6092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
  prepare:
    image: busybox:1.37
    networks: [apart]
    command: sh -c "sed -i 's|ADDRESS|bus:6092|' /stage/tool.conf && chmod 644 /stage/tool.conf"
networks:
  apart:
