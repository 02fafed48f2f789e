#cloud-config
write_files:
  - path: /etc/kafka/server.properties
    content: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@10.0.7.1:9093,2@10.0.7.2:9093,3@10.0.7.3:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://10.0.7.1:9092,CONTROLLER://10.0.7.1:9093
      log.dirs=/srv/kafka
      default.replication.factor=3
      min.insync.replicas=2
      offsets.topic.replication.factor=3
      transaction.state.log.replication.factor=3
      transaction.state.log.min.isr=2
runcmd:
  - [/opt/kafka/bin/kafka-storage.sh, format, -t, MkU3OEVBNTcwNTJENDM2Qg, -c, /etc/kafka/server.properties]
  - [systemctl, enable, --now, kafka]
