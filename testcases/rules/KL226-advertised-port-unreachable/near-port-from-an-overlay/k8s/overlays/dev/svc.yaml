apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  ports:
  - name: i
    port: 29092
