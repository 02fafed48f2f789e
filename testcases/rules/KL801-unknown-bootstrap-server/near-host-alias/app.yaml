apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      hostAliases: [{ip: 10.4.0.7, hostnames: [old-kafka]}]
      containers:
        - name: orders
          image: example/orders:1
          env: [{name: KAFKA_BOOTSTRAP_SERVERS, value: "old-kafka:9092"}]
