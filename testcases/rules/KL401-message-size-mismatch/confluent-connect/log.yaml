apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: {name: quorum, namespace: shop}
spec:
  replicas: 3
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: log, namespace: shop}
spec:
  replicas: 3
  dependencies: {kRaftController: {clusterRef: {name: quorum}}}
  configOverrides:
    server:
      - message.max.bytes=3000000
---
apiVersion: platform.confluent.io/v1beta1
kind: Connect
metadata: {name: feeds, namespace: shop}
spec:
  dependencies: {kafka: {bootstrapEndpoint: "log:9071"}}
  configOverrides:
    server:
      - producer.max.request.size=9000000
