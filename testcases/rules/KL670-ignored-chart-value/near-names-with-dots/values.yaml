global:
  security: {allowInsecureImages: true}
kafka:
  image: {repository: bitnamilegacy/kafka}
  controller:
    resourcesPreset: large
    podLabels:
      example.com/team: shop
  overrideConfiguration:
    controller.quorum.election.timeout.ms: 2000
kafka.topic: orders
