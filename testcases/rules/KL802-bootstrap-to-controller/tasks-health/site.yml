- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: kafka-broker-api-versions.sh --bootstrap-server {{ ansible_host }}:9093
