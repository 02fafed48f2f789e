quorum:
  size: 1
broker:
  replicaCount: 1
  minId: 2
