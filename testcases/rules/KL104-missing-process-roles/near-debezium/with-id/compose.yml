services:
  events:
    image: quay.io/debezium/kafka:3.0
    environment:
      CLUSTER_ID: ldlg5yhkQeWtnUrZrC6edg
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
