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
        type: nodeport
        tls: true
        configuration:
          bootstrap: {nodePort: 31099}
          brokers:
            - {broker: 1, nodePort: 31001}
            - {broker: 2, nodePort: 31002}
            - {broker: 3, nodePort: 31003}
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
