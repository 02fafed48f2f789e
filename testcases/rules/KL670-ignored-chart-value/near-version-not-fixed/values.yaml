controller:
  replicaCount: 1
extraConfig: |
  offsets.topic.replication.factor=1
  transaction.state.log.replication.factor=1
listeners:
  client:
    protocol: PLAINTEXT
  controller:
    protocol: PLAINTEXT
  interbroker:
    protocol: PLAINTEXT
image:
  repository: bitnamilegacy/kafka
