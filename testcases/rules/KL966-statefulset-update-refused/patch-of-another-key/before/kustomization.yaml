resources: [kafka.yaml]
patches:
  - target: {kind: StatefulSet, name: kafka}
    patch: |
      - {op: replace, path: /spec/template/spec/securityContext/fsGroup, value: 1001}
