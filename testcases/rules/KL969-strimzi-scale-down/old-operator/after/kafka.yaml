apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: ledger
  annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
spec:
  kafka:
    version: 3.7.1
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
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: extra
  labels:
    strimzi.io/cluster: ledger
spec:
  replicas: 1
  roles: [broker]
  storage: {type: persistent-claim, size: 50Gi}
