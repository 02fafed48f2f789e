resources:
- ../../base
patches:
- target:
    kind: Deployment
    name: web
  patch: '[{op: replace, path: /spec/replicas, value: 2}]'
