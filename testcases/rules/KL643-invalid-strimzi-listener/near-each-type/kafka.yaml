apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: bus
  annotations:
    strimzi.io/kraft: enabled
    strimzi.io/node-pools: enabled
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - {name: outside, port: 9094, type: nodeport, tls: true, configuration: {bootstrap: {nodePort: 32100}}}
      - name: web
        port: 9095
        type: ingress
        tls: true
        configuration:
          class: nginx
          hostTemplate: bus-{nodeId}.example.org
          bootstrap:
            host: bus.example.org
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: nodes
  labels:
    strimzi.io/cluster: bus
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 20Gi}
