apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: bus, namespace: istio-system}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: bus
  rules:
    - from:
        - source: {namespaces: [obs]}
