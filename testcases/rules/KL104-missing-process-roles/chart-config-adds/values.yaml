kafka:
  image: {repository: bitnamilegacy/kafka}
  listeners: {client: {protocol: PLAINTEXT}}
  controller:
    resourcesPreset: large
    extraConfig: |
      num.partitions=6
