apiVersion: v1
kind: Secret
metadata:
  name: s
stringData:
  KAFKA_BROKERS: kafka://ann:tulip42@bus:9092
