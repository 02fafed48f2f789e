controller:
  replicaCount: 3
