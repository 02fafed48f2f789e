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
  init:
    image: confluentinc/cp-kafka:7.8.0
    restart: on-failure
    command: [bash, /init.sh]
    volumes: ["./init.sh:/init.sh"]
