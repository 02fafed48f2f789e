events:
  broker:
    overrideConfiguration:
      num.partitions: 12
  enabled: true
