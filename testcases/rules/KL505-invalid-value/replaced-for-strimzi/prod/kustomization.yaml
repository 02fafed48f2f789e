resources: [../base]
patches:
  - target: {kind: Kafka, name: bus}
    patch: |
      - {op: replace, path: /spec/kafka/config/num.partitions, value: "6"}
