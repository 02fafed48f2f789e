image:
  repository: bitnamilegacy/kafka
kraft:
  enabled: false
externalZookeeper:
  servers: zookeeper.example.com:2181
extraEnvVars:
  - {name: KAFKA_ENABLE_KRAFT, value: "false"}
