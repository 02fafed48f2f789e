services:
  oak:
    image: apache/kafka:${RELEASE:-4.0.0}
    environment:
      CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://oak:9092,CONTROLLER://oak:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  web:
    image: nginx:1.27
    ports: ['8080:80']
