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
