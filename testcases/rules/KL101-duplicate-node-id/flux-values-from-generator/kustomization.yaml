apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - release.yaml
configMapGenerator:
  - name: events-values
    files:
      - values.yaml=events.yaml
generatorOptions:
  disableNameSuffixHash: true
