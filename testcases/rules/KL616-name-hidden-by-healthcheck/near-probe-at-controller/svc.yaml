apiVersion: "v1"
kind: "Service"
metadata:
  name: "kafka"
spec:
  selector:
    app: "kafka"
  ports:
    - name: "p9092"
      port: 9092
    - name: "p9093"
      port: 9093
    - name: "p9094"
      port: 9094
  clusterIP: None
