services:
  bus:
    image: quay.io/debezium/kafka:3.0
    environment:
      CLUSTER_ID: "Hn4cR8sVQ2ePzW7yKd1mXw"
      NODE_ROLE: "broker"
      KAFKA_CONTROLLER_QUORUM_VOTERS: "8@10.8.0.8:6000"
      KAFKA_NODE_ID: "4"
      NODE_ID: "4"
