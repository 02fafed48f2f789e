# On each machine: BOX=fir docker compose up -d
services:
  mq:
    image: apache/kafka:4.1.0
    env_file: hosts/${BOX}.env
    network_mode: host
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.6.0.1:9093,2@10.6.0.2:9093,3@10.6.0.3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: ['data:/var/lib/kafka/data']
volumes:
  data:
