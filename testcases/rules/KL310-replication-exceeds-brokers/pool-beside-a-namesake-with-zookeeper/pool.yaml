apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 1
  roles: [controller, broker]
  storage:
    type: persistent-claim
    size: 50Gi
