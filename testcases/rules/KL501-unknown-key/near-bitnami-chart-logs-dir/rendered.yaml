apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-kafka-controller-configuration
  labels: {helm.sh/chart: kafka-32.1.0}
data:
  server.properties: |-
    node.id=7
    process.roles=broker,controller
    controller.quorum.voters=7@localhost:9099
    controller.listener.names=CTL
    listeners=IN://:19092,OUT://:9092,CTL://:9099
    advertised.listeners=IN://bus:19092,OUT://localhost:9092
    listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT,CTL:PLAINTEXT
    inter.broker.listener.name=IN
    offsets.topic.replication.factor=1
    log.dir=/bitnami/kafka/data
    logs.dir=/opt/bitnami/kafka/logs
