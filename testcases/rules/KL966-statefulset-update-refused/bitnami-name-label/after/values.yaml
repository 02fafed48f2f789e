image:
  repository: bitnamilegacy/kafka
global:
  security: {allowInsecureImages: true}
commonLabels:
  app.kubernetes.io/name: depot
controller:
  resourcesPreset: large
  logPersistence:
    enabled: false
    size: 4Gi
