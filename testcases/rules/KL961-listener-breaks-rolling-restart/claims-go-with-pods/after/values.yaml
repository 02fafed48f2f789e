image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
kraftVersion: 0
controller:
  replicaCount: 3
  persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: Delete}
listeners:
  controller: {containerPort: 9097}
