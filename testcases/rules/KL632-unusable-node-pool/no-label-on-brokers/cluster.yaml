apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: billing
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: controllers
  labels:
    strimzi.io/cluster: billing
spec:
  replicas: 3
  roles: [controller]
  storage: {type: persistent-claim, size: 10Gi}
