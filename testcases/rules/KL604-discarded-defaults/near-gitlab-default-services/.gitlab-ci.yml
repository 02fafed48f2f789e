variables:
  KAFKA_NUM_PARTITIONS: "2"
default:
  services:
    - name: apache/kafka:4.0.0
      alias: bus
.bus:
  variables:
    KAFKA_NODE_ID: "3"
    KAFKA_PROCESS_ROLES: broker,controller
    KAFKA_CONTROLLER_QUORUM_VOTERS: 3@localhost:6093
    KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
    KAFKA_LISTENERS: PLAINTEXT://:6092,CONTROLLER://:6093
    KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://apache__kafka:6092
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
    KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
style:
  script: [make]
check:
  variables: !reference [.bus, variables]
  script: [make]
