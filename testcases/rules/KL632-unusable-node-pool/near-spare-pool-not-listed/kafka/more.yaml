apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: more
  labels:
    strimzi.io/cluster: billing
spec:
  replicas: 3
  roles: [broker]
  storage: {type: persistent-claim, size: 10Gi}
