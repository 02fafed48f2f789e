apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: kafka
spec:
  chart:
    spec:
      chart: kafka
      version: 31.5.0
      sourceRef: {kind: HelmRepository, name: bitnami}
  valuesFrom:
    - kind: Secret
      name: kafka-values
  values:
    controller:
      replicaCount: 1
