apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  selector: {app: bus}
  ports:
    - port: 9092
---
apiVersion: v1
kind: Pod
metadata:
  name: bus
  labels: {app: bus}
spec:
  containers:
    - name: bus
      image: apache/kafka:4.1.0
      env:
        - name: KAFKA_NODE_ID
          value: "1"
        - name: KAFKA_PROCESS_ROLES
          value: "broker,controller"
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: "1@localhost:9093"
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: "CONTROLLER"
        - name: KAFKA_LISTENERS
          value: "PLAINTEXT://:9092,CONTROLLER://:9093"
        - name: KAFKA_ADVERTISED_LISTENERS
          value: "PLAINTEXT://bus:9092"
