image: {repository: bitnamilegacy/kafka}
controller:
  quorumBootstrapServers: controller-0.kafka.example.com:9093
