apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: shop
spec:
  kafka:
    version: 3.7.0
    replicas: ${BROKERS}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper:
    replicas: 3
    storage: {type: persistent-claim, size: 1Gi}
