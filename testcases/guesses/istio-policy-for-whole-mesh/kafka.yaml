apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus, namespace: obs}
spec:
  kafka:
    version: 4.1.0
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: all
  namespace: obs
  labels: {strimzi.io/cluster: bus}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 1Gi}
