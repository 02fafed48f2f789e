apiVersion: v1
kind: ConfigMap
metadata:
  name: till
data:
  # Earlier: shop-kafka-bootstrap:9099
  BROKERS: old-shop-kafka-bootstrap:9099
