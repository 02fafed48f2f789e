image:
  repository: bitnamilegacy/kafka
  tag: 3.9.0
controller:
  replicaCount: 3
  controllerOnly: true
broker:
  replicaCount: 3
  minId: 50
