apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations:
    strimzi.io/kraft: enabled
    strimzi.io/node-pools: enabled
spec:
  kafka:
    version: 3.9.0
    listeners:
      - name: ext
        port: 9094
        type: NodePort
        tls: true
        configuration:
          bootstrap:
            nodePort: 32000
