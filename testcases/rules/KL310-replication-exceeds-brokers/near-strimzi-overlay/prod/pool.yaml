apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: p}
spec: {replicas: 3}
