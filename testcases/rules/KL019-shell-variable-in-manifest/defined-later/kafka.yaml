apiVersion: v1
kind: Service
metadata: {name: bus}
spec:
  clusterIP: None
  selector: {app: bus}
  ports: [{name: a, port: 9092}, {name: b, port: 9193}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: bus
  replicas: 1
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      containers:
      - name: bus
        image: apache/kafka:3.9.1
        env:
        - {name: KAFKA_NODE_ID, value: "7"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9193"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(HOST_IP):9092"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "7@localhost:9193"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
        - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
