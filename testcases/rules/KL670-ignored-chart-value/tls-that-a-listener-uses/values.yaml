kafka:
  image:
    repository: bitnamilegacy/kafka
  auth:
    tls:
      type: pem
  listeners:
    client:
      protocol: SSL
  tls:
    existingSecret: kafka-tls
