kafka:
  replicas: 1
  replicas: 3
