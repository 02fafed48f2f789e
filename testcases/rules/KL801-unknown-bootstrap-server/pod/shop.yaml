apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: example.net/shop:7
          env:
            - name: KAFKA_BOOTSTRAP_SERVERS
              value: "localhost:9092"
