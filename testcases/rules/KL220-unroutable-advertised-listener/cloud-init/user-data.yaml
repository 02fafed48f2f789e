#cloud-config
write_files:
  - path: /opt/kafka/config/server.properties
    content: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@10.0.0.1:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      advertised.listeners=PLAINTEXT://0.0.0.0:9092
      log.dirs=/var/lib/kafka
runcmd:
  - systemctl start kafka
