services:
  mq:
    image: apache/kafka:4.1.0
    ports: ["7092:7092", "7093:7093"]
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq1.lan:7093,2@mq2.lan:7093,3@mq3.lan:7093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:7092,CONTROLLER://:7093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://mq1.lan:7092
