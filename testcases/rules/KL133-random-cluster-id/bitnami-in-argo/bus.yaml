apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: bus}
spec:
  destination: {namespace: shop}
  source:
    repoURL: https://charts.bitnami.com/bitnami
    chart: kafka
    targetRevision: 31.5.0
    helm:
      valuesObject:
        image: {repository: bitnamilegacy/kafka}
        controller: {replicaCount: 3, resourcesPreset: large}
