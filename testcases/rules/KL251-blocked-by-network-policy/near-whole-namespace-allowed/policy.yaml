apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bus
spec:
  podSelector: { matchLabels: { app: bus } }
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { team: shop } }
