resources:
  - cluster.yaml
  - pools/brokers.yaml
