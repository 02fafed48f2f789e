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
        - name: main
          image: example/shop:1
          env:
            - { name: KAFKA_BOOTSTRAP_SERVERS, value: "bus-kafka-bootstrap:9092" }
