apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: p
  labels: {strimzi.io/cluster: c}
spec:
  replicas: # fill in
  roles:
    - # fill in
  storage: {type: ephemeral}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: c}
spec:
  kafka:
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
