apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata: {name: copy, namespace: shop}
spec:
  connectCluster: away
  clusters:
    - {alias: here, bootstrapServers: "log-kafka-bootstrap:9092"}
    - {alias: away, bootstrapServers: "away-kafka-bootstrap:9092"}
  mirrors:
    - sourceCluster: here
      targetCluster: away
      sourceConnector:
        config: {producer.override.max.request.size: 9000000}
