resources: [../base]
patches:
  - path: topic.yaml
