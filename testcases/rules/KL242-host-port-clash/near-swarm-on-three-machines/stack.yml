services:
  bus1:
    image: apache/kafka:4.1.0
    ports:
      - { target: 9092, published: 9092, mode: host }
    deploy:
      placement:
        constraints: [node.labels.bus == 1]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093,2@bus2:9093,3@bus3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus1:9092
  bus2:
    image: apache/kafka:4.1.0
    ports:
      - { target: 9092, published: 9092, mode: host }
    deploy:
      placement:
        constraints: [node.labels.bus == 2]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093,2@bus2:9093,3@bus3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus2:9092
  bus3:
    image: apache/kafka:4.1.0
    ports:
      - { target: 9092, published: 9092, mode: host }
    deploy:
      placement:
        constraints: [node.labels.bus == 3]
    environment:
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:9093,2@bus2:9093,3@bus3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus3:9092
