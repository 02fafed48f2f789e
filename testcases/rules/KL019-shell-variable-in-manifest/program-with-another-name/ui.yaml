apiVersion: apps/v1
kind: Deployment
metadata:
  name: ui
spec:
  selector:
    matchLabels:
      app: ui
  template:
    metadata:
      labels:
        app: ui
    spec:
      containers:
        - name: main
          image: ghcr.io/kafbat/kafka-ui:v1.3.0
          env:
            - { name: BUS_MAIN_HOST, value: "bus.example.org" }
            - { name: KAFKA_CLUSTERS_0_NAME, value: "shop" }
            - { name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "$(BUS_HOST):9092" }
