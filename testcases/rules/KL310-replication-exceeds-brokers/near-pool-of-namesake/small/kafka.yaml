apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: bus
  namespace: small
spec:
  kafka:
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
    config:
      offsets.topic.replication.factor: 1
      transaction.state.log.replication.factor: 1
      transaction.state.log.min.isr: 1
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  namespace: small
  labels:
    strimzi.io/cluster: bus
spec:
  replicas: 1
  roles: [broker, controller]
  storage: { type: persistent-claim, size: 10Gi }
