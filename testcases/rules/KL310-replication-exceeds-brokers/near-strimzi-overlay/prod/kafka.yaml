apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: c}
spec: {kafka: {config: {offsets.topic.replication.factor: 3}}}
