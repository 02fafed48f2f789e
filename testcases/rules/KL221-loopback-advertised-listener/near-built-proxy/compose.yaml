services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: 0
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 0@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://front:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  front:
    hostname: front
    build: ./front
    depends_on: [kafka]
    volumes: ["./front/tcp.conf:/etc/nginx/nginx.conf"]
