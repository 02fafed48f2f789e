apiVersion: v1
kind: ConfigMap
metadata:
  name: common
data:
  KAFKA_BROKERS: bus:9092
---
apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  selector: {app: bus}
  ports:
    - port: 9092
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bus
spec:
  podSelector:
    matchLabels: {app: bus}
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: worker}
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
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "1"
---
apiVersion: v1
kind: Pod
metadata:
  name: worker
  labels: {app: worker}
spec:
  containers:
    - name: worker
      image: shop:1.0
      envFrom:
        - configMapRef: {name: common}
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {app: web}
spec:
  containers:
    - name: web
      image: shop:1.0
      envFrom:
        - configMapRef: {name: common}
