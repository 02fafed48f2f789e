apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: bus
spec:
  kafka:
    version: 4.2.0
    replicas: 3
    listeners:
      - {name: plain, port: 9092, type: internal}
      - {name: login, port: 9093, type: internal, tls: true, authentication: {type: oauth}}
