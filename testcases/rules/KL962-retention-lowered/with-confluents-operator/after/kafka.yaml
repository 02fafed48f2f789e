apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata:
  name: quorum
  namespace: orders
spec:
  replicas: 3
  dataVolumeCapacity: 50Gi
  image:
    application: confluentinc/cp-server:7.9.0
---
apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata:
  name: kafka
  namespace: orders
spec:
  replicas: 3
  dataVolumeCapacity: 50Gi
  image:
    application: confluentinc/cp-server:7.9.0
  dependencies:
    kRaftController:
      clusterRef: {name: quorum}
  configOverrides:
    server:
      - log.retention.hours=48
