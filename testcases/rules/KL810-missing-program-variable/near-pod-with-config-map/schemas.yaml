apiVersion: v1
kind: ConfigMap
metadata:
  name: schemas
data:
  SCHEMA_REGISTRY_HOST_NAME: schemas
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: schemas
spec:
  selector:
    matchLabels:
      app: schemas
  template:
    metadata:
      labels:
        app: schemas
    spec:
      containers:
        - name: schemas
          image: confluentinc/cp-schema-registry:7.9.0
          env:
            - name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS
              value: "events:9092"
            - name: SCHEMA_REGISTRY_LISTENERS
              value: "http://0.0.0.0:8081"
          envFrom:
            - configMapRef:
                name: schemas
