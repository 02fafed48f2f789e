image: {repository: bitnamilegacy/kafka}
controller:
  quorumBootstrapServers: trial-kafka-controller-0.trial-kafka-controller-headless.shop.svc:9093
