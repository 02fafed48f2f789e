apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
      - name: app
        image: shop/app:1
        env:
        - name: KAFKA_BOOTSTRAP_SERVERS
          value: "localhost:7092"
