spec:
  inputs:
    port:
---
variables:
  ID: ${FIRST}
  FIRST: "4"
check:
  services:
    - name: apache/kafka:4.0.0
      alias: bus
  variables:
    KAFKA_NODE_ID: $ID
    KAFKA_PROCESS_ROLES: broker,controller
    KAFKA_CONTROLLER_QUORUM_VOTERS: 3@localhost:6093
    KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
    KAFKA_LISTENERS: PLAINTEXT://:6092,CONTROLLER://:6093
    KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:$[[ inputs.port ]]
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
    KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
  script: [make]
