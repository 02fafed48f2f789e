apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka
spec:
  path: ./kafka
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
