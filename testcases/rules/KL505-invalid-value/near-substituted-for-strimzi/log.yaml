apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: log
  annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
spec:
  kafka:
    version: 4.0.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    jvmOptions:
      -Xmx: ${memory:=4}G
    config:
      num.partitions: ${PARTS}
      log.retention.hours: <path:log/data#hours>
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: all
  labels: {strimzi.io/cluster: log}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 5Gi}
