image:
  repository: bitnamilegacy/kafka
global:
  security: {allowInsecureImages: true}
commonLabels:
  team: depot
controller:
  resourcesPreset: large
  logPersistence:
    enabled: false
    size: 4Gi
