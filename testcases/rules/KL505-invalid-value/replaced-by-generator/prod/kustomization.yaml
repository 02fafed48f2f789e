resources: [../base]
configMapGenerator:
  - name: site
    behavior: merge
    literals: [KAFKA_NUM_PARTITIONS=6]
