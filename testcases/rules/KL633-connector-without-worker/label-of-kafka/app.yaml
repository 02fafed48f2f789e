---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: con
  annotations: {strimzi.io/use-connector-resources: "true"}
spec:
  replicas: 1
  bootstrapServers: my-kafka-bootstrap:9092
  config:
    config.storage.replication.factor: 1
    offset.storage.replication.factor: 1
    status.storage.replication.factor: 1
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata:
  name: hb
  labels: {strimzi.io/cluster: my}
spec:
  class: org.apache.kafka.connect.mirror.MirrorHeartbeatConnector
  tasksMax: 1
  config: {source.cluster.alias: a, target.cluster.alias: b, target.cluster.bootstrap.servers: "my-kafka-bootstrap:9092", heartbeats.topic.replication.factor: 1}
