apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels: { strimzi.io/cluster: bus }
spec:
  replicas: 3
  roles: [controller, broker]
  storage: { type: persistent-claim, size: 10Gi }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations: { strimzi.io/node-pools: enabled }
spec:
  kafka:
    version: 3.9.0
    listeners: [{ name: plain, port: 9092, type: internal, tls: false }]
    config: { default.replication.factor: 3 }
