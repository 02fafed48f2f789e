apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: clicks
  labels: {strimzi.io/cluster: shop}
spec:
  replicas: 3
  config:
    segment.bytes: 204857600
