services:
  bus:
    image: apache/kafka:4.0.0
    ports: ["17094:17094"]
    environment:
      CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:7093
      KAFKA_CONTROLLER_LISTENER_NAMES: CTL
      KAFKA_INTER_BROKER_LISTENER_NAME: IN
      KAFKA_LISTENERS: IN://:7092,CTL://:7093,OUT://:17094
      KAFKA_ADVERTISED_LISTENERS: IN://bus:7092,OUT://localhost:17094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,CTL:PLAINTEXT,OUT:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  schemas:
    image: confluentinc/cp-schema-registry:7.8.0
    restart: on-failure
    environment:
      SCHEMA_REGISTRY_HOST_NAME: schemas
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: bus:7092
      SCHEMA_REGISTRY_LISTENERS: http://0.0.0.0:8081
  ui:
    image: kafbat/kafka-ui:v1.2.0
    restart: on-failure
    environment:
      KAFKA_CLUSTERS_0_NAME: shop
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: bus:7092
      KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://shemas:8081
