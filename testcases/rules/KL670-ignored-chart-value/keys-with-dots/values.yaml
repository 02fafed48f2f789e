global:
  security: {allowInsecureImages: true}
kafka:
  image: {repository: bitnamilegacy/kafka}
  controller:
    resourcesPreset: large
    persistence.size: 80Gi
  overrideConfiguration.min.insync.replicas: 2
kafka.controller.replicaCount: 5
