resources: [kafka.yaml]
patches:
  - target: {kind: KafkaNodePool, name: brokers}
    patch: |
      - {op: replace, path: /spec/replicas, value: 5}
