image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
controller:
  replicaCount: 3
