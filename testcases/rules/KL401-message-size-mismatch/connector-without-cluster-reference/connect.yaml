apiVersion: platform.confluent.io/v1beta1
kind: Connect
metadata: {name: feeds}
spec:
  replicas: 1
  image: {application: "confluentinc/cp-server-connect:8.0.0"}
  dependencies:
    kafka: {bootstrapEndpoint: "bus:9071"}
---
apiVersion: platform.confluent.io/v1beta1
kind: Connector
metadata: {name: photos}
spec:
  class: shop.PhotoSource
  taskMax: 1
  configs:
    producer.override.max.request.size: "9000000"
