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
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "my-kafka-bootstrap:9092"}
