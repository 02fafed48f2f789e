apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
spec:
  kafka:
    version: 4.1.1
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - name: outside
        port: 9094
        type: ingress
        tls: true
        configuration:
          bootstrap: {host: b99.example.com}
          brokers:
            - {broker: 1, host: b1.example.com}
            - {broker: 2, host: b2.example.com}
            - {broker: 3, host: b3.example.com}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: all
  labels:
    strimzi.io/cluster: orders
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 20Gi}
