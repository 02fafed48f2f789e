services:
  kafka:
    ports: ["9092:9092"]
    environment:
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@10.4.0.1:9093,2@10.4.0.2:9093,3@10.4.0.3:9093
      KAFKA_KRAFT_CLUSTER_ID: Zk3vR8nQTe2yLw5uHb7JcA
