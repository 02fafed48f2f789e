apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata: {name: quorum}
spec:
  replicas: 3
  dataVolumeCapacity: 10Gi
  image:
    application: confluentinc/cp-server:7.9.2
    init: confluentinc/confluent-init-container:2.11.0
