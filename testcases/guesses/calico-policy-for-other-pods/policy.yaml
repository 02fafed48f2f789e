apiVersion: projectcalico.org/v3
kind: NetworkPolicy
metadata: {name: shop, namespace: obs}
spec:
  selector: app == 'shop'
  ingress:
    - {action: Allow, protocol: TCP, destination: {ports: [8080]}}
