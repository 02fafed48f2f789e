apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-viewer
spec:
  selector:
    matchLabels: {app: viewer}
  template:
    metadata:
      labels: {app: viewer}
    spec:
      containers:
        - name: viewer
          image: shop/viewer
