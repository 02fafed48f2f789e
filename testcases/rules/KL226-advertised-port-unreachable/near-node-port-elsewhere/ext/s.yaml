apiVersion: v1
kind: Service
metadata:
  name: ext2
spec:
  type: NodePort
  selector:
    app: bus
  ports:
    - {port: 9094, targetPort: 9094, nodePort: 31092}
