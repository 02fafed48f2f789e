resources: [web.yaml]
patches:
  - target: {kind: KafkaTopic}
    patch: '[{op: replace, path: /spec/replicas, value: 1}]'
