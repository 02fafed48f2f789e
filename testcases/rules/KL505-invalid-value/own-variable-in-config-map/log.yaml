apiVersion: v1
kind: Pod
metadata: {name: log}
spec:
  containers:
    - name: log
      image: apache/kafka:4.0.0
      env: [{name: THREADS, value: "4"}]
      volumeMounts: [{name: conf, mountPath: /mnt/shared/config}]
  volumes: [{name: conf, configMap: {name: conf}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    advertised.listeners=PLAINTEXT://log.example.org:9092
    offsets.topic.replication.factor=1
    num.io.threads=${THREADS}
