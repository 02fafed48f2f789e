apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: c
spec:
  kafka:
    version: 3.6.0
    listeners:
    - {name: plain, port: 9092, type: internal, tls: false}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: p
  labels: {strimzi.io/cluster: c}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: ephemeral}
