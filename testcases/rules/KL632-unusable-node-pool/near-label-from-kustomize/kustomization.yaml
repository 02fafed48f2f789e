resources:
  - cluster.yaml
  - nodes.yaml
labels:
  - pairs:
      strimzi.io/cluster: billing
