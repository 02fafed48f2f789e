apiVersion: v1
kind: Service
metadata: {name: bus, namespace: shop}
spec:
  clusterIP: None
  selector: {app: bus}
