apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: kafka-ui}
spec:
  rules:
    - host: *.example.org
