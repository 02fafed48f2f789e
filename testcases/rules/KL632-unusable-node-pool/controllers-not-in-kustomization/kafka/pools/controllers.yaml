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
