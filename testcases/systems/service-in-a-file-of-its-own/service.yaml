apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  selector: {app: oak}
  ports: [{port: 9092}]
