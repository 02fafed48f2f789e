apiVersion: v1
kind: Service
metadata: {name: log2}
spec:
  selector: {node: log2}
  ports: [{name: clients, port: 9092}, {name: quorum, port: 29093}]
---
apiVersion: v1
kind: Pod
metadata: {name: log2-pod, labels: {node: log2}}
spec:
  hostname: log2
  containers:
    - name: server
      image: apache/kafka:4.0.0
      env:
        - {name: KAFKA_NODE_ID, value: "2"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:29093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://log2:9092"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@log1:29093,2@log2:29093,3@log3:29093"}
