---
apiVersion: apps/v1
kind: Deployment
metadata: {name: registry}
spec:
  selector: {matchLabels: {app: registry}}
  template:
    metadata: {labels: {app: registry}}
    spec:
      enableServiceLinks: false
      containers:
        - name: registry
          image: confluentinc/cp-schema-registry:7.7.1
          env:
            - {name: SCHEMA_REGISTRY_HOST_NAME, value: "registry"}
            - {name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "kafka:9092"}
---
apiVersion: v1
kind: Service
metadata: {name: registry}
spec:
  selector: {app: registry}
  ports: [{port: 80, targetPort: 8081}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ui}
spec:
  selector: {matchLabels: {app: ui}}
  template:
    metadata: {labels: {app: ui}}
    spec:
      enableServiceLinks: false
      containers:
        - name: ui
          image: provectuslabs/kafka-ui:v0.7.2
          env:
            - {name: KAFKA_CLUSTERS_0_NAME, value: "a"}
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "kafka:9092"}
            - {name: KAFKA_CLUSTERS_0_SCHEMAREGISTRY, value: "http://registry:80"}
