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
