apiVersion: kafka.strimzi.io/v1beta1
kind: Kafka
metadata:
  name: bus
spec:
  kafka:
    replicas: 3
    listeners:
      plain: {}
    storage:
      type: ephemeral
  zookeeper:
    replicas: 3
    storage:
      type: ephemeral
