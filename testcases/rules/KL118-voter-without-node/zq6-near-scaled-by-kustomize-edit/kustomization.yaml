resources:
  - kafka.yaml
