apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
spec:
  kafka:
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: orders
spec:
  replicas: 1
  bootstrapServers: bus-kafka-bootstrap:9092
  config:
    group.id: orders
    config.storage.topic: orders-config
    offset.storage.topic: orders-offset
    status.storage.topic: orders-status
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: archive
spec:
  replicas: 1
  bootstrapServers: bus-kafka-bootstrap:9092
  config:
    group.id: archive
    config.storage.topic: archive-config
    offset.storage.topic: archive-offset
    status.storage.topic: archive-status
