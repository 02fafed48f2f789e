apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: events
spec:
  interval: 10m
  chart:
    spec:
      chart: kafka
      version: 32.4.0
      sourceRef: {kind: HelmRepository, name: bitnami}
  valuesFrom:
    - kind: ConfigMap
      name: events-values
