apiVersion: v1
kind: Service
metadata: {name: kafka-x}
spec: {type: ExternalName, externalName: a.example.com}
