image: {repository: bitnamilegacy/kafka}
replicaCount: 1
offsetsTopicReplicationFactor: 3
