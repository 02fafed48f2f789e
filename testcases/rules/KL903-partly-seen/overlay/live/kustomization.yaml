resources: [../base]
images:
  - {name: apache/kafka, newTag: 4.1.0}
