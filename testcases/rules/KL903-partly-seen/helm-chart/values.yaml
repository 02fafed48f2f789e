kafka:
  controller:
    replicaCount: 1
