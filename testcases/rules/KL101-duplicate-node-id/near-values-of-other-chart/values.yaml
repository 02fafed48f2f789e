image:
  repository: bitnamilegacy/kafka
