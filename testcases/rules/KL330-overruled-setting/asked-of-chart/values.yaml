image:
  repository: bitnamilegacy/kafka
global:
  security:
    allowInsecureImages: true
listeners:
  client:
    protocol: SASL_SSL
tls:
  existingSecret: stores
  sslClientAuth: "required"
