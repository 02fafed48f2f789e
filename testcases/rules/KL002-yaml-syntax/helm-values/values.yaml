image:
  repository: bitnamilegacy/kafka
broker:
  replicaCount: 2
    minId: 10
