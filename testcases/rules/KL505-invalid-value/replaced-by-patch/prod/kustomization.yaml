resources: [../base]
patches:
  - path: partitions.yaml
