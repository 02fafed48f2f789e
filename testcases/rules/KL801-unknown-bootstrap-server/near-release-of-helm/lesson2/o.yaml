apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      containers:
        - name: main
          image: shop/orders:1
          env:
            - { name: KAFKA_BOOTSTRAP_SERVERS, value: "my-kafka:9092" }
