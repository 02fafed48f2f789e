apiVersion: v1
kind: Service
metadata: {name: log3}
spec:
  selector: {node: log3}
  ports: [{name: clients, port: 9092}]
---
apiVersion: v1
kind: Pod
metadata: {name: log3-pod, labels: {node: log3}}
spec:
  hostname: log3
  containers:
    - name: server
      image: apache/kafka:4.0.0
      env:
        - {name: KAFKA_NODE_ID, value: "3"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:29093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://log3:9092"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@log1:29093,2@log2:29093,3@log3:29093"}
