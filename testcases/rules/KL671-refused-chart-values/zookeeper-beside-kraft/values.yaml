zookeeper:
  enabled: true
listeners:
  client:
    protocol: PLAINTEXT
  controller:
    protocol: PLAINTEXT
  interbroker:
    protocol: PLAINTEXT
image:
  repository: bitnamilegacy/kafka
