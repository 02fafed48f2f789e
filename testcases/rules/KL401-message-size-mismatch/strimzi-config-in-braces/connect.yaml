apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: feeds, namespace: shop}
spec:
  bootstrapServers: log-kafka-bootstrap:9092
  config: {producer.max.request.size: 9000000}
