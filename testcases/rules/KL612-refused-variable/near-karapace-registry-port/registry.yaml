apiVersion: v1
kind: Service
metadata: {name: karapace}
spec: {selector: {app: reg}, ports: [{port: 8081}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reg}
spec:
  selector: {matchLabels: {app: reg}}
  template:
    metadata: {labels: {app: reg}}
    spec:
      containers:
        - name: reg
          image: ghcr.io/aiven-open/karapace:3.15.0
          command: [/opt/karapace/start.sh, registry]
          env:
            - {name: KARAPACE_REGISTRY_PORT, value: "8081"}
            - {name: KARAPACE_REGISTRY_HOST, value: 0.0.0.0}
            - {name: KARAPACE_REGISTRY_BOOTSTRAP_URI, value: "bus:19092"}
