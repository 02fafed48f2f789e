apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    version: 3.8.0
    replicas: 3
    storage: {type: persistent-claim, size: 50Gi}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 5Gi}
