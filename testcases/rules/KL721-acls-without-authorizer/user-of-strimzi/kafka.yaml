apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 1
  roles: [controller, broker]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    version: 4.0.0
    config:
      offsets.topic.replication.factor: 1
