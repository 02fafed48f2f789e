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
      KAFKA_ADVERTISED_LISTENERS: IN://bus:7092,OUT://bus:17094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,CTL:PLAINTEXT,OUT:SASL_PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_OPTS: -Dshop=1
      KAFKA_LISTENER_NAME_OUT_SCRAM___SHA___512_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required;
  init:
    image: confluentinc/cp-kafka:7.8.0
    restart: on-failure
    command: [bash, -c, "kafka-configs --bootstrap-server bus:7092 --alter --add-config 'SCRAM-SHA-256=[iterations=8192,password=plum]' --entity-type users --entity-name ann"]
  ui:
    image: kafbat/kafka-ui:v1.2.0
    restart: on-failure
    environment:
      KAFKA_CLUSTERS_0_NAME: shop
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: bus:17094
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SASL_PLAINTEXT
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM: SCRAM-SHA-512
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="ann" password="plum";
