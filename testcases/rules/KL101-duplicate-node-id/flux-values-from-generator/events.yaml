image:
  repository: bitnamilegacy/kafka
broker:
  replicaCount: 1
  minId: 2
