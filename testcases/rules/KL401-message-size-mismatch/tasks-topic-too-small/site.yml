- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: kafka-topics.sh --bootstrap-server {{ ansible_host }}:9092 --create --topic photos --config max.message.bytes={{ largest // 2 }}
