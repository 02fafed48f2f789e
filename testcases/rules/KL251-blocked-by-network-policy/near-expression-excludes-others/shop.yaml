apiVersion: v1
kind: Pod
metadata:
  name: events
  labels: {app: events}
spec:
  containers:
    - name: events
      image: apache/kafka:4.1.0
      env:
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://events:9092"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: {app: shop}
spec:
  containers:
    - name: shop
      image: acme/shop:1.4
      env:
        - {name: KAFKA_BOOTSTRAP_SERVERS, value: "events:9092"}
---
apiVersion: v1
kind: Service
metadata:
  name: events
spec:
  selector: {app: events}
  ports: [{port: 9092}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: events
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [events]}]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app, operator: NotIn, values: [blog]}]
