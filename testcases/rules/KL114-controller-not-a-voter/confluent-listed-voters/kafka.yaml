apiVersion: platform.confluent.io/v1beta1
kind: KRaftController
metadata:
  name: voters
  annotations:
    platform.confluent.io/broker-id-offset: "100"
spec:
  replicas: 3
  image: {application: "confluentinc/cp-server:8.0.0"}
  controllerQuorumVoters:
    - {nodeId: 100, brokerEndpoint: "voter0.example.org:9074"}
    - {nodeId: 101, brokerEndpoint: "voter1.example.org:9074"}
    - {nodeId: 120, brokerEndpoint: "voter2.example.org:9074"}
