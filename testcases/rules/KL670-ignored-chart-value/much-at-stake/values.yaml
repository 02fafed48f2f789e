image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
replicaCount: 5
logRetentionHours: 720
persistence:
  enabled: true
  size: 200Gi
