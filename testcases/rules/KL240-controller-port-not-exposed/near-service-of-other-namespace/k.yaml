apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  selector: {app: k}
  ports:
  - {name: a, port: 9092}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kafka}
spec:
  template:
    metadata: {labels: {app: k}}
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:3.9.0
        env:
        - {name: KAFKA_NODE_ID, value: "2"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@kafka.controllers.svc.cluster.local:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
