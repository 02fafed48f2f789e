apiVersion: v1
kind: ConfigMap
metadata:
  name: bus
data:
  OWN_NAME: bus.example.org
  KAFKA_NODE_ID: "1"
  KAFKA_PROCESS_ROLES: "broker,controller"
  KAFKA_CONTROLLER_QUORUM_VOTERS: "1@localhost:9093"
  KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER"
  KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
---
apiVersion: v1
kind: Pod
metadata:
  name: bus
spec:
  containers:
    - name: bus
      image: apache/kafka:4.1.0
      envFrom:
        - configMapRef: {name: bus}
      env:
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(OWN_NAME):9092"}
