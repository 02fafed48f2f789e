image:
  repository: bitnamilegacy/kafka
controller:
  controllerOnly: true
  resourcesPreset: large
broker:
  resourcesPreset: large
  replicaCount: 3
listeners:
  extraListeners:
    - {name: APPS, containerPort: 9096, protocol: PLAINTEXT}
