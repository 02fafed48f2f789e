apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka
spec:
  path: ./kafka
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: pools
spec:
  path: ./kafka/pools
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
