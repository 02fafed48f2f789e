apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: chart
spec:
  url: oci://registry-1.docker.io/bitnamicharts/kafka
  ref:
    semver: 32.x
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: events
  namespace: shop
spec:
  chartRef:
    kind: OCIRepository
    name: chart
  values:
    controller:
      replicaCount: 1
      resourcesPreset: large
    extraConfig: |
      offsets.topic.replication.factor=1
    listeners:
      client:
        protocol: PLAINTEXT
      controller:
        protocol: PLAINTEXT
      interbroker:
        protocol: PLAINTEXT
    image:
      repository: bitnamilegacy/kafka
