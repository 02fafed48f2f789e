apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bus
spec:
  podSelector: { matchLabels: { app: bus } }
  ingress:
    - from:
        - podSelector: { matchLabels: { app: orders } }
      ports:
        - port: 9092
