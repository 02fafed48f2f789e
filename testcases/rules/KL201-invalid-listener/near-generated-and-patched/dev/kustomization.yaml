apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
patches:
  - target: {kind: ConfigMap, name: bus-env}
    patch: |
      - op: replace
        path: /data/KAFKA_ADVERTISED_LISTENERS
        value: PLAINTEXT://bus:9092
