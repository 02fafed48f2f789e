- hosts: queue
  vars:
    kafka_version: 4.1.0
  tasks:
    - template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
