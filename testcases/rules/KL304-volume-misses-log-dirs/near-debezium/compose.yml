services:
  broker:
    image: quay.io/debezium/kafka:3.1
    environment:
      CLUSTER_ID: PBTPMw0hQIWPG4fSF1Xi7A
      NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093
    volumes: ["events:/kafka/data"]
volumes: {events: {}}
