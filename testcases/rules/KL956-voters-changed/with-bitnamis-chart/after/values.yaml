image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
kraftVersion: 0
controller:
  replicaCount: 7
