apiVersion: v1
kind: Service
metadata: {name: log1}
spec:
  selector: {node: log1}
  ports: [{name: clients, port: 9092}]
---
apiVersion: v1
kind: Pod
metadata: {name: log1-pod, labels: {node: log1}}
spec:
  hostname: log1
  containers:
    - name: server
      image: apache/kafka:4.0.0
      env:
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:29093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://log1:9092"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@log1:29093"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
