apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata:
  name: copy
spec:
  connectCluster: west
  clusters:
    - alias: east
      bootstrapServers: east.example.net:9092
    - alias: west
      bootstrapServers: west.example.net:9092
  mirrors:
    - sourceCluster: east
      targetCluster: west
      sourceConnector: {}
