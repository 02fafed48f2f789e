apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: {name: voters}
spec:
  replicas: 3
  image: {application: "confluentinc/cp-server:8.0.0"}
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: bus}
spec:
  replicas: 3
  image: {application: "confluentinc/cp-server:8.0.0"}
  dependencies:
    kRaftController:
      clusterRef: {name: voters}
  configOverrides:
    server:
      - message.max.bytes=3000000
