apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: ledger
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true}
    config: {default.replication.factor: 3, min.insync.replicas: 2}
  entityOperator:
    topicOperator: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: nodes
  labels:
    strimzi.io/cluster: ledger
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 50Gi}
