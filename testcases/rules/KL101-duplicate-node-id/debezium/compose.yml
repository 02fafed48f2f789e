services:
  events-1:
    image: quay.io/debezium/kafka:3.2
    environment:
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@events-1:9093,2@events-2:9093
  events-2:
    image: quay.io/debezium/kafka:3.2
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@events-1:9093,2@events-2:9093
