apiVersion: v1
kind: ConfigMap
metadata: {name: oak}
data:
  server.properties: |
    node.id=1
    process.roles=broker,controller
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    advertised.listeners=PLAINTEXT://localhost:9092
    offsets.topic.replication.factor=1
    log.dirs=/srv/kafka
