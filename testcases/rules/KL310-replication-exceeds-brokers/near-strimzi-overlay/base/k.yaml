apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: c}
spec:
  kafka:
    version: 4.0.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config: {offsets.topic.replication.factor: 1}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: p, labels: {strimzi.io/cluster: c}}
spec: {replicas: 1, roles: [broker, controller], storage: {type: persistent-claim, size: 1Gi}}
