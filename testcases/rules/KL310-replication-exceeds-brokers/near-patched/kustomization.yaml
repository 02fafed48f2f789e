namespace: plant
resources:
- bus.yaml
- svc.yaml
patches:
  - path: more.yaml
