image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
kraftVersion: 0
listeners:
  controller:
    containerPort: 9093
