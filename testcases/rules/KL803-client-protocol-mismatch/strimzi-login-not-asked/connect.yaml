apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: workers
spec:
  bootstrapServers: shop-kafka-bootstrap:9092
  authentication:
    type: scram-sha-512
