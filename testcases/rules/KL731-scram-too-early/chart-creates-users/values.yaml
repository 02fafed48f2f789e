image:
  repository: bitnamilegacy/kafka
  tag: 3.4.1
