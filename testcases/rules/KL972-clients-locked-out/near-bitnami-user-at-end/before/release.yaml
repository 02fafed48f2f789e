apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: shop
spec:
  destination:
    namespace: shop
  source:
    repoURL: registry-1.docker.io/bitnamicharts
    chart: kafka
    targetRevision: 31.5.0
    helm:
      valuesObject:
        kraft:
          clusterId: Mx4tG0nVQ7e2rWb9ZyHcuA
        sasl:
          existingSecret: logins
          client:
            users: [ann, bob]
