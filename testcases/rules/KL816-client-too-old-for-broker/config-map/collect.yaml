apiVersion: v1
kind: ConfigMap
metadata:
  name: collect
data:
  main.conf: |
    [[outputs.kafka]]
      brokers = ["events:9092"]
      topic = "load"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: collect
spec:
  selector:
    matchLabels:
      app: collect
  template:
    metadata:
      labels:
        app: collect
    spec:
      volumes:
        - name: settings
          configMap:
            name: collect
            items:
              - key: main.conf
                path: telegraf.conf
      containers:
        - name: collect
          image: telegraf:1.31
          volumeMounts:
            - name: settings
              mountPath: /etc/telegraf
