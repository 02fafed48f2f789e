apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: outgoing, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 9092, endPort: 9093}]
