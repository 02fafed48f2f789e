apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: kafka
spec:
  destination:
    namespace: streams
  source:
    repoURL: registry-1.docker.io/bitnamicharts
    chart: kafka
    targetRevision: 32.4.3
    helm:
      values: |
        clusterId: Zk3mP0aQTm6sV1yWb8cXhA
        broker:
          replicaCount: 2
          minId: 2
        sasl:
          client:
            users: [shop]
            passwords:
              - quiet-harbour-17
        image:
          repository: bitnamilegacy/kafka
