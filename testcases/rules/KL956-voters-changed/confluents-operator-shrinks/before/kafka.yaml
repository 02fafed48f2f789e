apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: {name: quorum, namespace: shop}
spec:
  replicas: 5
  clusterID: Mx4tG0nVQ7e2rWb9ZyHcuA
  dynamicQuorumConfig: {enabled: true}
  image: {application: "confluentinc/cp-server:8.1.0", init: "confluentinc/confluent-init-container:3.3.0"}
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: kafka, namespace: shop}
spec:
  replicas: 4
  image: {application: "confluentinc/cp-server:8.1.0", init: "confluentinc/confluent-init-container:3.3.0"}
  dependencies: {kRaftController: {clusterRef: {name: quorum}}}
