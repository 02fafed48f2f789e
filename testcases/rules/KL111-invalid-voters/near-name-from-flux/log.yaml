apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: ${APP}
  annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
spec:
  kafka:
    version: 4.0.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels: {strimzi.io/cluster: "${APP}"}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 5Gi}
