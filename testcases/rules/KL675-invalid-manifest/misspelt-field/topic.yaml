apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: clicks
  labels: {strimzi.io/cluster: shop}
spec:
  replicas: 3
  configs:
    segment.bytes: 104857600
