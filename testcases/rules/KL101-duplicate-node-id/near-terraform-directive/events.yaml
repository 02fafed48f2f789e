image:
  repository: bitnamilegacy/kafka
broker:
  replicaCount: 1
# %{ if small }
  minId: 1
controller:
  replicaCount: 1
# %{ endif }
