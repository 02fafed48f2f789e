apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: {name: quorum, namespace: books}
spec:
  replicas: 3
  dataVolumeCapacity: 10Gi
  image: {application: "confluentinc/cp-server:8.0.0"}
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: ledger, namespace: books}
spec:
  replicas: 4
  dataVolumeCapacity: 50Gi
  image: {application: "confluentinc/cp-server:8.0.0"}
  dependencies:
    kRaftController:
      clusterRef: {name: quorum}
