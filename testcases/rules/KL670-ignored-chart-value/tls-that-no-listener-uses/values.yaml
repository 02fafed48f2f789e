kafka:
  image:
    repository: bitnamilegacy/kafka
  auth:
    tls:
      type: pem
  listeners:
    client:
      protocol: PLAINTEXT
