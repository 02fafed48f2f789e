apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny
  namespace: vault
spec:
  podSelector: {}
  policyTypes: [Ingress]
