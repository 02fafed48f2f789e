resources:
- bus.yaml
- svc.yaml
- web.yaml
