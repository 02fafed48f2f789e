services:
  bus:
    image: apache/kafka:4.1.0
    networks:
      site: {ipv4_address: 192.168.7.3}
    environment:
      CLUSTER_ID: Vw3c9LmQRZ2hXo5Tn8yKbA
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@192.168.7.1:9193,2@192.168.7.2:9193,3@192.168.7.3:9193
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9192,CONTROLLER://:9193
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://192.168.7.3:9192
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
networks:
  site: {external: true}
