apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations:
    strimzi.io/node-pools: enabled
    strimzi.io/kraft: migrating
spec:
  kafka:
    version: 3.9.0
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
      - { name: login, port: 9093, type: internal, tls: true, authentication: { type: scram-sha-512 } }
  zookeeper:
    replicas: 3
    storage: { type: persistent-claim, size: 10Gi }
