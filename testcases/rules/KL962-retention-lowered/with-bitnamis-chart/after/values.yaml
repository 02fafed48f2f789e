image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
metrics:
  jmx:
    enabled: true
overrideConfiguration:
  log.retention.hours: 48
