apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: log, namespace: shop}
spec:
  kafka:
    version: 4.1.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config:
      message.max.bytes: 3000000
      replica.fetch.max.bytes: 3000000
