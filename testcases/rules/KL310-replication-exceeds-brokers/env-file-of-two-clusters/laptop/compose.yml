services:
  mq1:
    image: apache/kafka:4.1.0
    env_file: ../topics.env
    volumes: ['data1:/var/lib/kafka/data']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq1:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://mq1:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
volumes:
  data1:
