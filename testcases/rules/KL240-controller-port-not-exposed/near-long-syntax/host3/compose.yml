services:
  kafka:
    image: apache/kafka:3.9.1
    ports:
      - target: 9092
        published: "9092"
      - target: 9093
        published: "9093"
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@192.168.50.11:9093,2@192.168.50.12:9093,3@192.168.50.13:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://192.168.50.13:9092
