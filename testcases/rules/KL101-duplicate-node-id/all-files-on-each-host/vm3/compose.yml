services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["./nodes/mq3.properties:/mnt/shared/config/server.properties"]
    ports: ["9092:9092", "9093:9093"]
    environment:
      CLUSTER_ID: Zk3vQm8xT0aB7cLw2nYp5g
