apiVersion: networking.k8s.io/v1
kind: X
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  template:
    spec:
      initContainers:
        - name: wait
          image: busybox
          command: ["sh","-c","until nc -z bus-kafka-bootstrap:9092; do sleep 1; done"]
      containers:
        - name: app
          image: shop
          env:
            - {name: KAFKA_BOOTSTRAP_SERVERS, value: "bus-kafka-bootstrap:9093"}
