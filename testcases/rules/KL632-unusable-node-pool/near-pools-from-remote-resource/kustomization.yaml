resources:
  - cluster.yaml
  - https://git.example.org/platform/kafka.git//pools?ref=v1
