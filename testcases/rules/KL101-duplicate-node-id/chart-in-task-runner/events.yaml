image:
  repository: bitnamilegacy/kafka
broker:
  replicaCount: 1
