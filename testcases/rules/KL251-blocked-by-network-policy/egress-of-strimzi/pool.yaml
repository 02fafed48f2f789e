apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: main, namespace: shop, labels: {strimzi.io/cluster: log}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 8Gi}
