image:
  repository: bitnamilegacy/kafka
kraft:
  enabled: false
externalZookeeper:
  servers: zookeeper.example.com:2181
