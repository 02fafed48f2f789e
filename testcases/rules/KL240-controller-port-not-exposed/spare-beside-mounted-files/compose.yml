services:
  mq1:
    image: apache/kafka:4.1.0
    volumes: ["./nodes/mq1.properties:/mnt/shared/config/server.properties"]
    environment:
      CLUSTER_ID: Zk3vQm8xT0aB7cLw2nYp5g
  mq2:
    image: apache/kafka:4.1.0
    volumes: ["./nodes/mq2.properties:/mnt/shared/config/server.properties"]
    environment:
      CLUSTER_ID: Zk3vQm8xT0aB7cLw2nYp5g
  mq3:
    image: apache/kafka:4.1.0
    volumes: ["./nodes/mq3.properties:/mnt/shared/config/server.properties"]
    environment:
      CLUSTER_ID: Zk3vQm8xT0aB7cLw2nYp5g
