apiVersion: v1
kind: Service
metadata: {name: kafka-eu}
spec: {type: ExternalName, externalName: mq.example.net}
