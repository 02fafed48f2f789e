apiVersion: v1
kind: ConfigMap
metadata:
  name: app-config
  namespace: billing
data:
  KAFKA_BOOTSTRAP_SERVERS: kafka-billing:9092
