kafka:
  image: {repository: bitnamilegacy/kafka}
  listeners: {client: {protocol: PLAINTEXT}}
  controller:
    resourcesPreset: large
    customLivenessProbe:
      timeoutSeconds: 30
      exec:
        command: [bash, -c, "kafka-broker-api-versions.sh --bootstrap-server localhost:9092"]
  metrics: {jmx: {enabled: true}}
