image:
  repository: bitnamilegacy/kafka
controller:
  replicacount: 5
listners:
  client:
    protocol: PLAINTEXT
