services:
  kafka:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  registry:
    image: ghcr.io/aiven-open/karapace:5.0.0
    entrypoint: [python3, -m, karapace]
    environment:
      KARAPACE_KARAPACE_REGISTRY: "true"
      KARAPACE_HOST: 0.0.0.0
      KARAPACE_ADVERTISED_HOSTNAME: registry
      KARAPACE_BOOTSTRAP_URI: kafka:9092
      KARAPACE_GROUP_ID: registries
  proxy:
    image: ghcr.io/aiven-open/karapace:5.0.0
    entrypoint: [python3, -m, karapace.kafka_rest_apis]
    environment:
      KARAPACE_KARAPACE_REST: "true"
      KARAPACE_HOST: 0.0.0.0
      KARAPACE_BOOTSTRAP_URI: kafka:9092
      KARAPACE_REGISTRY_HOST: registry
