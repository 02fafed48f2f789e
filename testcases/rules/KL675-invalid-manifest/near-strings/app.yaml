apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      containers:
        - name: orders
          image: example.org/orders:1
          env:
            - {name: KAFKA_BOOTSTRAP_SERVERS, value: "kafka.example.org:9092"}
            - {name: KAFKA_RETRIES, value: "3"}
            - {name: KAFKA_TRACING, value: !!str yes}
            - {name: SINCE, value: 2024-01-01}
            - {name: NOTHING, value: null}
          ports:
            - containerPort: ${PORT}
