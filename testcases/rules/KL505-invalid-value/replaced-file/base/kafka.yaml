apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      image: apache/kafka:4.1.0
      volumeMounts: [{name: c, mountPath: /mnt/shared/config}]
  volumes: [{name: c, configMap: {name: site}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    offsets.topic.replication.factor=1
    num.partitions=per-site
