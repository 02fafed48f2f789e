kafka:
  image: {repository: bitnamilegacy/kafka}
  controller:
    persistence: {enabled: false}
