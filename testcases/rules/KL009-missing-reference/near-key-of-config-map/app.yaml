---
apiVersion: v1
kind: ConfigMap
metadata: {name: cfg}
data:
  brokers: kafka:9092
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      enableServiceLinks: false
      containers:
        - name: app
          image: acme/orders:1.0
          env:
            - name: KAFKA_BROKERS
              valueFrom: {configMapKeyRef: {name: cfg, key: brokers}}
