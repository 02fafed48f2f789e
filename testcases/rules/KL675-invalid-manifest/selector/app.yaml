apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  selector:
    matchLabels: {app: billing}
  template:
    metadata:
      labels: {app: orders}
    spec:
      containers:
        - name: orders
          image: example.org/orders:1
          env:
            - {name: KAFKA_BOOTSTRAP_SERVERS, value: "kafka.example.org:9092"}
