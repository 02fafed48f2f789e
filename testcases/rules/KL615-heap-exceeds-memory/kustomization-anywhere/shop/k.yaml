apiVersion: v1
kind: Pod
metadata:
  name: bus
spec:
  containers:
  - name: kafka
    image: apache/kafka:4.1.0
    resources:
      limits:
        memory: 512Mi
    env:
    - name: KAFKA_NODE_ID
      value: '1'
    - name: KAFKA_PROCESS_ROLES
      value: broker,controller
    - name: KAFKA_CONTROLLER_QUORUM_VOTERS
      value: 1@localhost:9093
    - name: KAFKA_CONTROLLER_LISTENER_NAMES
      value: C
    - name: KAFKA_LISTENERS
      value: IN://:19092,OUT://:9092,C://:9093
    - name: KAFKA_ADVERTISED_LISTENERS
      value: IN://bus:19092,OUT://localhost:9092
    - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
      value: IN:PLAINTEXT,OUT:PLAINTEXT,C:PLAINTEXT
    - name: KAFKA_INTER_BROKER_LISTENER_NAME
      value: IN
    - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
      value: '1'
    - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
      value: '1'
    - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
      value: '1'
    - name: KAFKA_HEAP_OPTS
      value: -Xmx2G -Xms2G
