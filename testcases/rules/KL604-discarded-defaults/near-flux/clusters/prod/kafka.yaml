apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: kafka}
spec:
  path: ./base
  patches:
  - target: {kind: StatefulSet}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}}
