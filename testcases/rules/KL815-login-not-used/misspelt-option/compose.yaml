services:
  bus1:
    image: apache/kafka:3.9.1
    restart: on-failure
    environment:
      CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus1:7093
      KAFKA_CONTROLLER_LISTENER_NAMES: CTL
      KAFKA_INTER_BROKER_LISTENER_NAME: IN
      KAFKA_LISTENERS: IN://:7092,CTL://:7093,APP://:7094
      KAFKA_ADVERTISED_LISTENERS: IN://bus1:7092,APP://bus1:7094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,CTL:PLAINTEXT,APP:SASL_PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_LISTENER_NAME_APP_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="plum";
  ui:
    image: kafbat/kafka-ui:v1.2.0
    restart: on-failure
    environment:
      KAFKA_CLUSTERS_0_NAME: shop
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: bus1:7094
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SASL_PLAINTEXT
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM: PLAIN
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="ann" pasword="plum";
