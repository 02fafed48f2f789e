resources:
  - cluster.yaml
  - nodes.yaml
