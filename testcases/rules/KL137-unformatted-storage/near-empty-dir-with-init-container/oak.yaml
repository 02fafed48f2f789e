apiVersion: v1
kind: ConfigMap
metadata: {name: oak}
data:
  oak.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    advertised.listeners=PLAINTEXT://oak:9092
    log.dirs=/var/lib/kafka/data
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
---
apiVersion: v1
kind: Service
metadata: {name: oak}
spec:
  selector: {app: oak}
  ports: [{port: 9092}]
---
apiVersion: v1
kind: Pod
metadata:
  name: oak
  labels: {app: oak}
spec:
  volumes:
    - {name: settings, configMap: {name: oak}}
    - {name: data, emptyDir: {}}
  containers:
    - name: kafka
      image: apache/kafka:4.1.1
      command: [/opt/kafka/bin/kafka-server-start.sh, /settings/oak.properties]
      volumeMounts:
        - {name: settings, mountPath: /settings}
        - {name: data, mountPath: /var/lib/kafka/data}
  initContainers:
    - name: prepare
      image: example/prepare:1.0
      volumeMounts:
        - {name: data, mountPath: /data}
