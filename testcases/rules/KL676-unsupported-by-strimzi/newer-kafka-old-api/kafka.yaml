apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    version: 4.3.40
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels: {strimzi.io/cluster: bus}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 1Gi}
