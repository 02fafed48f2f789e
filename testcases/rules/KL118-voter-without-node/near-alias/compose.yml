services:
  kafka-a:
    image: apache/kafka:3.9.1
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-a:9093,2@second:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-a:9092
  kafka-b:
    image: apache/kafka:3.9.1
    networks:
      default:
        aliases: [second]
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-a:9093,2@second:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-b:9092
