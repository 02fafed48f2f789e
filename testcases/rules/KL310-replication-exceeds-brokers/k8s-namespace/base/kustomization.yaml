namespace: plant
resources:
- bus.yaml
- svc.yaml
