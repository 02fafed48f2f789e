apiVersion: v2
name: billing
version: 0.1.0
dependencies:
  - {name: kafka, version: 30.1.8, repository: "@bitnami"}
