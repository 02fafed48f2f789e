image:
  repository: bitnamilegacy/kafka
global:
  security: {allowInsecureImages: true}
commonLabels:
  owner: depot
controller:
  resourcesPreset: large
  logPersistence:
    enabled: false
    size: 2Gi
