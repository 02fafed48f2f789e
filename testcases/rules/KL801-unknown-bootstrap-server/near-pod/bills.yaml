apiVersion: apps/v1
kind: Deployment
metadata:
  name: bills
spec:
  selector:
    matchLabels:
      app: bills
  template:
    metadata:
      labels:
        app: bills
    spec:
      containers:
        - name: bills
          image: example.net/bills:7
          env:
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: "events:9092"
