apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: kafka}
spec:
  serviceName: kafka
  replicas: 1
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        env:
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "INT://:29092,EXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "INT://kafka:29092,EXT://localhost:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "INT:PLAINTEXT,EXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "INT"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
---
apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: kafka}
spec:
  clusterIP: None
  selector: {app: kafka}
  ports: [{name: a, port: 29092}]
