resources:
- ../../base
patches:
- path: svc.yaml
