resources:
  - log.yaml
patches:
  - target: {kind: Service, name: log}
    patch: |
      - {op: add, path: /spec/clusterIP, value: None}
      - {op: add, path: /spec/publishNotReadyAddresses, value: true}
