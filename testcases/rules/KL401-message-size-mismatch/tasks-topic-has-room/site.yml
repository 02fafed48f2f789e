- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: |
        kafka-configs.sh --bootstrap-server 10.2.0.1:9092 --alter --topic photos
        --add-config max.message.bytes={{ largest }}
