apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: feeds, namespace: shop, annotations: {strimzi.io/use-connector-resources: "true"}}
spec:
  bootstrapServers: log-kafka-bootstrap:9092
  config: {producer.max.request.size: 3000000}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata: {name: photos, namespace: shop, labels: {strimzi.io/cluster: feeds}}
spec:
  class: shop.PhotoSource
  config: {producer.override.max.request.size: 9000000}
