image: {repository: bitnamilegacy/kafka}
controller: {replicaCount: 3, controllerOnly: true, resourcesPreset: large}
broker:
  replicaCount: 3
  resourcesPreset: large
  minId: 2
