resources: [kafka.yaml]
patches:
  - target: {kind: StatefulSet, name: kafka}
    patch: |
      - {op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 20Gi}
