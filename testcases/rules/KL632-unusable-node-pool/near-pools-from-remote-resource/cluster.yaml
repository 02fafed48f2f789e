apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: billing
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
