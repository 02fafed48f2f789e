apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
spec:
  kafka:
    version: 3.9.0
    listeners:
      - { name: plain, port: 9092, type: internal, tls: false }
    config:
      log.retention.hours: "{{ .Values.hours }}"
