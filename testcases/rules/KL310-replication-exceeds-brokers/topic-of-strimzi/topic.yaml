apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: shop
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 3
