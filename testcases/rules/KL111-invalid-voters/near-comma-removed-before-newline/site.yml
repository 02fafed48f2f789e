- hosts: kafka
  vars:
    voters: |
      1@kafka1:9093,2@kafka2:9093,3@kafka3:9093,
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
