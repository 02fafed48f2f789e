services:
  oak1:
    image: apache/kafka:4.1.0
    volumes: [oak1:/var/lib/kafka/data]
    environment:
      CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1:9093,2@oak2:9093,3@oak3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak1:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
  oak2:
    image: apache/kafka:4.1.0
    volumes: [oak2:/var/lib/kafka/data]
    environment:
      CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1:9093,2@oak2:9093,3@oak3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak2:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
  oak3:
    image: apache/kafka:4.1.0
    volumes: [oak3:/var/lib/kafka/data]
    environment:
      CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak1:9093,2@oak2:9093,3@oak3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak3:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
volumes:
  oak1:
  oak2:
  oak3:
