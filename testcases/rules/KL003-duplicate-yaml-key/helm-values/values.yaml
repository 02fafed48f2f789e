image:
  repository: bitnamilegacy/kafka
controller:
  persistence:
    size: 90Gi
controller:
  replicaCount: 3
