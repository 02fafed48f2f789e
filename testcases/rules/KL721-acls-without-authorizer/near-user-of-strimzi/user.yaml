apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata:
  name: shop
  labels:
    strimzi.io/cluster: orders
spec:
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: shop}
        operations: [Read]
