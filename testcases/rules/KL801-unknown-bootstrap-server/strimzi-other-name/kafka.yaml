apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: shop
  namespace: events
spec:
  kafka:
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  namespace: events
  labels:
    strimzi.io/cluster: shop
spec:
  replicas: 3
  roles: [controller, broker]
  storage: { type: persistent-claim, size: 10Gi }
