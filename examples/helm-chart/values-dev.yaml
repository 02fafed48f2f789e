replicas: 1
replicationFactor: 1
