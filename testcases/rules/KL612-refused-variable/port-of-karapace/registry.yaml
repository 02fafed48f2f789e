apiVersion: v1
kind: Service
metadata: {name: karapace-registry}
spec:
  selector: {app: karapace}
  ports: [{port: 8081}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: karapace}
spec:
  selector: {matchLabels: {app: karapace}}
  template:
    metadata: {labels: {app: karapace}}
    spec:
      containers:
        - name: registry
          image: ghcr.io/aiven-open/karapace:3.4.6
          command: ["/bin/bash", "/opt/karapace/start.sh", "registry"]
          env:
            - {name: KARAPACE_REGISTRY_BOOTSTRAP_URI, value: "kafka:9092"}
