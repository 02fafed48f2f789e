apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations:
    strimzi.io/node-pools: enabled
spec:
  kafka:
    version: 3.8.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: brokers
  labels:
    strimzi.io/cluster: bus
spec:
  replicas: 3
  roles: [broker]
  storage: {type: persistent-claim, size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: controllers
  labels:
    strimzi.io/cluster: bus
spec:
  replicas: 3
  roles: [controller]
  storage: {type: persistent-claim, size: 20Gi}
