namespace: plant
resources:
- bus.yaml
- svc.yaml
patches:
  - patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
