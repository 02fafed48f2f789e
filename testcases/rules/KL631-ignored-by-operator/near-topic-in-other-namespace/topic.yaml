apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: clicks
  labels: {strimzi.io/cluster: billing}
  namespace: billing
spec:
  replicas: 3
  config:
    segment.bytes: 104857600
