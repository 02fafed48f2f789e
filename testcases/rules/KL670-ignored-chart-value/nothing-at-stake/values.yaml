image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
replicaCount: 1
numIoThreads: 16
logRetentionHours: 168
persistence:
  enabled: true
  size: 2Gi
resources:
  requests:
    cpu: 1
broker:
  extraConfig: |
    num.network.threads=6
