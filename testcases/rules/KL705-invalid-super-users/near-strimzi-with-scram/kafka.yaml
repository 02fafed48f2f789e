apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations:
    strimzi.io/node-pools: enabled
    strimzi.io/kraft: enabled
spec:
  kafka:
    version: 3.9.0
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
      - { name: login, port: 9093, type: internal, tls: true, authentication: { type: scram-sha-512 } }
    authorization:
      type: simple
      superUsers: [admin]
