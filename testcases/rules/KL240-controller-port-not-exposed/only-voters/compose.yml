services:
  mq:
    image: apache/kafka:4.1.0
    ports: ["7092:7092"]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq1.lan:7093,2@mq2.lan:7093,3@mq3.lan:7093
