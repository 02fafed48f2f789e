kafka:
  image: {repository: bitnamilegacy/kafka}
  listeners: {client: {protocol: PLAINTEXT}}
  controller:
    resourcesPreset: large
    config: |
      num.partitions=6
