services:
  bus:
    image: apache/kafka:4.0.0
    configs:
      - source: server
        target: /mnt/shared/config/server.properties
configs:
  server:
    content: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@localhost:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      advertised.listeners=PLAINTEXT://localhost:9092
      log.dirs=/var/lib/kafka/data
      offsets.topic.replication.factor=1
      num.partitions=3
      num.partitions=6
