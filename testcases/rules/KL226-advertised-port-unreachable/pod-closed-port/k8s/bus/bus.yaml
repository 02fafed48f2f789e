apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  replicas: 1
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      containers:
      - name: bus
        image: apache/kafka:4.0.0
        env:
        - name: CLUSTER_ID
          value: "q1Sh-9_ISia_zwGINzRvyQ"
        - name: KAFKA_NODE_ID
          value: "1"
        - name: KAFKA_PROCESS_ROLES
          value: "broker,controller"
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: "1@localhost:7093"
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: "CTL"
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: "IN"
        - name: KAFKA_LISTENERS
          value: "IN://:7092,CTL://:7093"
        - name: KAFKA_ADVERTISED_LISTENERS
          value: "IN://bus:9092"
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: "IN:PLAINTEXT,CTL:PLAINTEXT,OUT:PLAINTEXT"
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "1"
---
apiVersion: v1
kind: Service
metadata: {name: bus}
spec:
  selector: {app: bus}
  ports: [{port: 7092, targetPort: 7092}]
