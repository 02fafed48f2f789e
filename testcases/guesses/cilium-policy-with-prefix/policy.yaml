apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: bus, namespace: obs}
spec:
  endpointSelector:
    matchLabels:
      k8s:app: bus
  ingress:
    - fromEndpoints:
        - matchLabels: {app: bus}
