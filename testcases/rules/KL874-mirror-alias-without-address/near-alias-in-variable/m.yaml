apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata: {name: mm}
spec:
  connectCluster: b
  clusters:
    - {alias: a, bootstrapServers: "a.example.org:9092"}
    - {alias: b, bootstrapServers: "b.example.org:9092"}
  mirrors:
    - sourceCluster: ${SOURCE_ALIAS}
      targetCluster: b
      sourceConnector: {}
