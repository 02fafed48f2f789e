resources:
- all.yaml
