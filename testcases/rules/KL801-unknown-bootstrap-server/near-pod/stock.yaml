apiVersion: apps/v1
kind: Deployment
metadata:
  name: stock
spec:
  selector:
    matchLabels:
      app: stock
  template:
    metadata:
      labels:
        app: stock
    spec:
      containers:
        - name: stock
          image: example.net/stock:7
          env:
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: "events.default.svc.cluster.local:9092"
