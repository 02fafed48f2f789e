resources: [../base]
patches:
  - target: {kind: Pod, name: bus}
    patch: |
      - {op: replace, path: /spec/containers/0/env/1/value, value: "6"}
