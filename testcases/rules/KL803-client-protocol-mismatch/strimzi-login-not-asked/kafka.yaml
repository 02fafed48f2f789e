apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: shop
spec:
  kafka:
    authorization:
      type: simple
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
      - { name: secure, port: 9093, type: internal, tls: true, authentication: { type: scram-sha-512 } }
      - { name: outside, port: 9094, type: loadbalancer, tls: true }
      - { name: open, port: 9095, type: internal, tls: true }
