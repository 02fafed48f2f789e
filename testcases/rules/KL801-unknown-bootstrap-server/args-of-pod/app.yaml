---
apiVersion: apps/v1
kind: Deployment
metadata: {name: exp}
spec:
  selector: {matchLabels: {app: exp}}
  template:
    metadata: {labels: {app: exp}}
    spec:
      enableServiceLinks: false
      containers:
        - name: exp
          image: danielqsj/kafka-exporter:v1.8.0
          args: ["--kafka.server=kafka-service:9092"]
