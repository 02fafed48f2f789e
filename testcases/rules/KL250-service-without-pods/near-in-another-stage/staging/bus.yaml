apiVersion: v1
kind: Service
metadata: {name: bus-pods}
spec:
  clusterIP: None
  selector: {app: queue}
  ports: [{port: 9192}]
