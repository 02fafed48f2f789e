apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  template:
    metadata:
      labels: {app: kafka-proxy}
    spec:
      containers:
        - name: app
          image: my/app:1
          env:
            - {name: KAFKA_BOOTSTRAP_SERVERS, value: "kafka:9092"}
---
