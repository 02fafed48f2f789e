apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  KAFKA_BROKERS: bus:29092
